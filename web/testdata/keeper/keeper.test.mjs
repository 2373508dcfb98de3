// Runs the service worker against a host and a clock that the test controls.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { setImmediate as settle } from "node:timers/promises";
import { runInNewContext } from "node:vm";
import { matchesName } from "../../js/checksum.js";
import { Link } from "../../js/fragment.js";

const root = "https://example.org/kafka/";
const chapter = "en/articles/basics/";
const kept = [chapter, "en/open/", "embed.js", "picture.html", "a/plain.wasm", "a/packed.wasm.gz",
  "a/lessons.json.gz"];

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

const headers = { "Content-Encoding": "br" };
const match = async (url) =>
  kept.includes(url.slice(root.length)) ? new Response("copy", { headers }) : undefined;
const put = async () => {};
const refuse = () => Promise.reject(new Error("no storage"));
const hang = () => new Promise(() => {});

const storages = {
  sound: { open: async () => ({ match, put }), keys: async () => [] },
  closed: { open: refuse, keys: refuse },
  unreadable: { open: async () => ({ match: refuse, put }), keys: refuse },
  hung: { open: hang, keys: hang },
};

/** In milliseconds: a wait up to this is "late", and a longer one "very late". */
const shortWait = 3000;

/** Returns a function that makes one request, lets every timer run out, and tells the result. */
function startWorker({ lessons = "a/lessons.json", storage = "sound" } = {}) {
  const listeners = {};
  const timers = new Set();
  const scope = {
    version: "1", site: { lessons: ["index"], downloads: { lessons } }, navigator: { language: "en" },
    self: { location: new URL(`${root}keeper.js`), clients: { claim: async () => {} },
      addEventListener: (type, listener) => { listeners[type] = listener; } },
    caches: storages[storage],
    setTimeout: (run, delay) => {
      const timer = { run, delay };
      timers.add(timer);
      return timer;
    },
    clearTimeout: (timer) => timers.delete(timer),
    AbortController, Response, URL, URLSearchParams, Link, matchesName,
  };
  runInNewContext(readFileSync("keeper.js", "utf8").replace(/^import .*/gm, ""), scope);
  const passTime = async (isDone) => {
    let waited = 0;
    await settle();
    for (const timer of timers) {
      if (isDone()) break;
      timers.delete(timer);
      waited += timer.delay;
      timer.run();
      await settle();
    }
    return waited > shortWait ? "very late " : waited ? "late " : "";
  };
  const ask = async (host, path, kind) => {
    let response;
    scope.fetch = (_, options) => hosts[host](options?.signal);
    listeners.fetch({ request: { url: root + path, method: "GET", ...kind },
      waitUntil: (work) => work.catch(() => {}), // a browser only logs it
      respondWith: async (answer) => { response = await answer; } });
    const when = await passTime(() => response);
    if (!response) return "waits";
    if (response.type === "error") return `${when}error`;
    if (kind.method === "HEAD") return when + (response.headers.get("Content-Encoding") ?? ".gz");
    return when + (response.headers.get("Location")?.slice(root.length) ?? await response.text());
  };
  const activates = async () => {
    let isActive = false;
    listeners.activate({ waitUntil: (work) => work.then(() => { isActive = true; }) });
    await passTime(() => isActive);
    return isActive;
  };
  return Object.assign(ask, { activates });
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

test("a page without a copy gets a long wait, and then its substitute", async () => {
  const ask = startWorker();
  assert.equal(await ask("silent", "en/glossary/", page), "very late en/contents/#offline");
  assert.equal(await ask("silent", "ru/routes/basics/", page), "very late ru/articles/basics/");
  assert.equal(await ask("down", "en/glossary/", page), "en/contents/#offline");
});

test("contents without a copy do not lead to themselves", async () => {
  assert.equal(await startWorker()("down", "en/contents/", page), "error");
});

for (const storage of Object.keys(storages)) {
  test(`every navigation is answered when the storage is ${storage}`, async () => {
    assert.ok(await startWorker({ storage }).activates());
    for (const host of ["down", "silent", "broken"]) {
      for (const path of ["", chapter, "en/index/", "ru/routes/basics/", "ru/contents/", "other.html"]) {
        assert.notEqual(await startWorker({ storage })(host, path, page), "waits", `${host}: ${path}`);
      }
    }
  });
}

for (const [storage, when] of Object.entries({ closed: "", unreadable: "", hung: "very late " })) {
  test(`the host answers when the storage is ${storage}`, async () => {
    const ask = startWorker({ storage });
    for (const [path, kind] of [[chapter, page], ["embed.js", part], ["a/plain.wasm", part]]) {
      assert.equal(await ask("up", path, kind), `${when}latest`, path);
    }
    assert.equal(await ask("up", "a/plain.wasm", head), `${when}.gz`);
  });
}

test("a lesson has no copy until the lessons are kept", async () => {
  assert.equal(await startWorker({ lessons: "a/other.json" })("down", "en/index/", page),
    "en/contents/#offline");
});

test("a stop's link keeps its keys", async () => {
  const ask = startWorker();
  assert.equal(await ask("silent", "en/index/scan/", page), "late en/index/#at=scan");
  assert.equal(await ask("down", "en/index/scan/#v=9", page), "en/index/#at=scan&v=9");
  assert.equal(await ask("down", "en/index/scan/?a#j=x&at=7", page), "en/index/?a#at=7&j=x");
});

test("a kept module is chosen without the host", async () => {
  const ask = startWorker();
  assert.equal(await ask("silent", "a/plain.wasm", head), "br");
  assert.equal(await ask("silent", "a/packed.wasm", head), ".gz");
  assert.equal(await ask("silent", "a/other.wasm", head), "waits");
});
