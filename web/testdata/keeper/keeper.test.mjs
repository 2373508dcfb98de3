// Runs the service worker against a host and a clock that the test controls.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { setImmediate as settle } from "node:timers/promises";
import { runInNewContext } from "node:vm";

const root = "https://example.org/kafka/";
const chapter = "en/articles/basics/";
const kept = [chapter, "en/open/", "embed.js", "picture.html", "a/plain.wasm", "a/packed.wasm.gz"];

const hosts = {
  up: async () => new Response("latest"),
  gone: async () => new Response("gone", { status: 404 }),
  broken: async () => new Response("broken", { status: 503 }),
  down: () => Promise.reject(new TypeError("no network")),
  silent: (signal) => new Promise((_, fail) => signal?.addEventListener("abort", fail)),
  halting: async (signal) => new Response(new ReadableStream({
    start: (body) => signal?.addEventListener("abort", () => body.error(signal.reason)),
  })),
};

/** Returns a function that makes one request, lets every timer run out, and tells the result. */
function startWorker() {
  const listeners = {};
  const timers = new Set();
  const headers = { "Content-Encoding": "br" };
  const match = async (url) =>
    kept.includes(url.slice(root.length)) ? new Response("copy", { headers }) : undefined;
  const scope = {
    version: "1", site: { lessons: ["index"] }, navigator: { language: "en" },
    self: { location: new URL(`${root}keeper.js?player=svg`),
      addEventListener: (type, listener) => { listeners[type] = listener; } },
    caches: { open: async () => ({ match }) },
    setTimeout: (run) => timers.add(run) && run, clearTimeout: (run) => timers.delete(run),
    AbortController, Response, URL, URLSearchParams,
  };
  runInNewContext(readFileSync("keeper.js", "utf8"), scope);
  return async (host, path, kind) => {
    let response;
    scope.fetch = (_, options) => hosts[host](options?.signal);
    listeners.fetch({ request: { url: root + path, method: "GET", ...kind },
      respondWith: async (answer) => { response = await answer; } });
    await settle();
    const when = response ? "" : "late ";
    for (const run of timers) run();
    await settle();
    if (!response) return "waits";
    if (kind.method === "HEAD") return when + (response.headers.get("Content-Encoding") ?? ".gz");
    return when + (response.headers.get("Location")?.slice(root.length) ?? await response.text());
  };
}

const page = { mode: "navigate", destination: "document" };
const frame = { mode: "navigate", destination: "iframe" };
const part = { mode: "no-cors" };
const head = { method: "HEAD" };

for (const [path, kind] of [[chapter, page], ["en/index/", page], ["picture.html", frame],
  ["embed.js", part]]) {
  for (const [host, want] of Object.entries({ up: "latest", gone: "gone", broken: "copy",
    down: "copy", silent: "late copy", halting: "late copy" })) {
    test(`${path} from a host that is ${host}`, async () => {
      assert.equal(await startWorker()(host, path, kind), want);
    });
  }
}

test("a page waits once, and the next page asks the host again", async () => {
  const ask = startWorker();
  assert.equal(await ask("silent", chapter, page), "late copy");
  assert.equal(await ask("silent", "embed.js", part), "copy");
  assert.equal(await ask("silent", "picture.html", frame), "copy");
  assert.equal(await ask("up", "figure.css", part), "latest");
  assert.equal(await ask("up", chapter, page), "latest");
  assert.equal(await ask("up", "embed.js", part), "latest");
});

test("a page without a copy is not given up on a slow link", async () => {
  const ask = startWorker();
  assert.equal(await ask("silent", "en/glossary/", page), "waits");
  assert.equal(await ask("down", "en/glossary/", page), "en/contents/#offline");
});

test("a stop's link keeps its keys", async () => {
  const ask = startWorker();
  assert.equal(await ask("silent", "en/index/scan/", page), "late en/index/#at=scan");
  assert.equal(await ask("down", "en/index/scan/#v=9", page), "en/index/#at=scan&v=9");
  assert.equal(await ask("down", "en/index/scan/?a#j=x&at=7", page), "en/index/?a#j=x&at=7");
});

test("a kept module is chosen without the host", async () => {
  const ask = startWorker();
  assert.equal(await ask("silent", "a/plain.wasm", head), "br");
  assert.equal(await ask("silent", "a/packed.wasm", head), ".gz");
  assert.equal(await ask("silent", "a/other.wasm", head), "waits");
});
