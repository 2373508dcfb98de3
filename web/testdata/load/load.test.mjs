// Loads a module from a host through a browser's cache, either of which may have a damaged copy.
import assert from "node:assert/strict";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { load } from "../../js/load.js";

const whole = new Uint8Array([0, 0x61, 0x73, 0x6d, 1, 0, 0, 0]);
const cut = whole.subarray(0, 6);
const loader = "data:text/javascript,globalThis.Go = class { importObject = {} }";

/** A copy that is null is missing. `asked` has the cache mode of each request. */
const cases = {
  "a whole copy is fetched once": { cached: whole, asked: ["default"] },
  "a damaged copy is replaced": { cached: cut, host: whole, asked: ["default", "reload"] },
  "a damaged host is asked only once": { cached: cut, host: cut, asked: ["default", "reload"], code: "damaged" },
  "a host that has lost the file says so": { cached: cut, host: null, asked: ["default", "reload"], code: "missing" },
  "a missing file is not asked for again": { cached: null, asked: ["default"], code: "missing" },
};

for (const url of ["highwater.wasm", "highwater.wasm.gz"]) {
  for (const [name, { cached, host, asked, code }] of Object.entries(cases)) {
    test(`${url}: ${name}`, async (t) => {
      const fetch = t.mock.method(globalThis, "fetch", async (_, { cache }) => {
        const body = cache === "reload" ? host : cached;
        if (!body) return new Response("", { status: 404 });
        return new Response(url.endsWith(".gz") ? gzipSync(body) : body, { headers: { "Content-Type": "application/wasm" } });
      });
      const loading = load(url, loader, 0, () => {});
      if (code) await assert.rejects(loading, { code });
      else assert.ok((await loading).instance instanceof WebAssembly.Instance);
      assert.deepEqual(fetch.mock.calls.map((call) => call.arguments[1].cache), asked);
    });
  }
}
