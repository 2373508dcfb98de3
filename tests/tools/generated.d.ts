// cmd/wasm generates this module from assets/texts.
declare module "*/words.js" {
  export const words: Record<string, Record<string, string>>;
}
declare module "*/sections.js" {
  export const sections: Record<string, Record<string, string[]>>;
}
