// Runs the service worker against a host that cuts a download, with a storage that remembers.
import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runInNewContext } from "node:vm";
import { gzipSync } from "node:zlib";
import { matchesName } from "../../js/checksum.js";

const root = "https://example.org/kafka/";
const content = Buffer.from("The whole file. ".repeat(50));
const cut = (body) => body.subarray(0, body.length / 2);

/** Each has a path, and the body that the worker gets for it. */
const downloads = {
  "a module": ["a/highwater.7balwrbbve5wgfew.wasm", content],
  "its gzip copy": ["a/highwater.7balwrbbve5wgfew.wasm.gz", gzipSync(content)],
  "a module that is only packed": ["a/highwater.wasm.7balwrbbve5wgfew.gz", gzipSync(content)],
  "one that the browser has unpacked": ["a/highwater.wasm.7balwrbbve5wgfew.gz", content],
  "a recording": ["figures/basics-f840bb4421a9.js", content],
};

/** `cached` is in the browser's own cache until a reload, and `old` is kept by an earlier build. */
function startWorker({ host, cached = host, old }) {
  const listeners = {};
  const stored = new Map();
  const answer = (body) => body && new Response(body);
  const cache = {
    match: async (url) => answer(stored.get(url)),
    put: async (url, response) => stored.set(url, Buffer.from(await response.arrayBuffer())),
  };
  runInNewContext(readFileSync("keeper.js", "utf8").replace(/^import .*/gm, ""), {
    version: "1", site: { chapters: [] },
    self: { location: new URL(`${root}keeper.js`),
      addEventListener: (type, listener) => { listeners[type] = listener; } },
    caches: { open: async () => cache, match: async () => answer(old) },
    fetch: async (_, options) => answer(options?.cache === "reload" ? host : cached),
    setTimeout, clearTimeout, Response, URL, URLSearchParams, matchesName,
  });
  /** Sends an event, and returns what is kept of a file when all its work has ended. */
  const send = async (type, event, path) => {
    const work = [];
    const wait = (promise) => work.push(promise);
    listeners[type]({ ...event, waitUntil: wait, respondWith: wait });
    for (const promise of work) await promise.catch(() => {}); // a browser only logs it
    return stored.get(root + path);
  };
  return {
    load: (path) => send("fetch", { request: { url: root + path, method: "GET" } }, path),
    keep: (path) => send("message", { data: { keep: [root + path] } }, path),
  };
}

for (const [name, [path, whole]] of Object.entries(downloads)) {
  for (const action of ["load", "keep"]) {
    test(`${action}: ${name} is kept only if it is whole`, async () => {
      assert.deepEqual(await startWorker({ host: whole })[action](path), whole);
      assert.equal(await startWorker({ host: cut(whole) })[action](path), undefined);
      assert.deepEqual(await startWorker({ host: whole, cached: cut(whole) })[action](path), whole);
    });
  }
  test(`${name} is not taken over from an earlier build if it is cut`, async () => {
    assert.deepEqual(await startWorker({ host: whole, old: cut(whole) }).keep(path), whole);
    assert.deepEqual(await startWorker({ host: cut(whole), old: whole }).keep(path), whole);
  });
}

test("a module that the server compiles on request has no hash, and is kept", async () => {
  const path = "a/highwater.runaaaaaaaaaaaaaaaa.wasm";
  assert.deepEqual(await startWorker({ host: content }).load(path), content);
});
