import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  {
    // Go is defined by the toolchain's wasm_exec.js.
    languageOptions: { globals: { ...globals.browser, ...globals.worker, Go: "readonly" } },
    rules: { eqeqeq: ["error", "smart"], "no-var": "error", "prefer-const": "error" },
  },
  { files: ["tests/**"], languageOptions: { globals: globals.node } },
];
