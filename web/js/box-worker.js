// Talks to ops/box, in a worker that is downloaded on first use and then stays.
import { explainWorkerFailure } from "./late-failure.js";
import { language, t } from "./say.js";

/**
 * @typedef {{id: string, label: string, on: boolean, found: boolean}} Choice
 * @typedef {{kind: string, kinds: Choice[], topics?: Choice[], link: string, place: string, query: string,
 *   cleanText?: string,
 *   history?: string, ways?: import("./answer.js").Part[], suggestions?: import("./suggestions.js").Suggestions,
 *   answer?: import("./answer.js").Answer, table?: import("./layout-table.js").Table,
 *   diagnosis?: import("./diagnosis.js").Diagnosis, figure?: import("./diagnosis.js").Figure}} View
 * @typedef {{verb: "begin" | "enter" | "add" | "kind" | "topic" | "set" | "open" | "see" | "clean" | "peek",
 *   text: string, name?: string, bytes?: Uint8Array}} Request
 */

/** @type {Promise<Worker> | null} */
let started = null;
/** @type {Promise<unknown>} */
let queue = Promise.resolve();

/** @type {(worker: Worker, message: object) => Promise<{view: View, error?: string}>} */
const exchange = (worker, message) => new Promise((resolve, reject) => {
  worker.onmessage = ({ data }) => resolve(data);
  worker.onerror = (event) => {
    worker.terminate();
    reject(new Error(event.message));
  };
  worker.postMessage(message);
});

async function start() {
  const url = (/** @type {string} */ name) =>
    new URL(document.documentElement.dataset[name] ?? "", location.href).href;
  const worker = new Worker(url("worker"));
  await exchange(worker, { loader: url("loader"), program: url("box"),
    task: { box: true, lang: language() } });
  return worker;
}

/** @param {Request} request */
async function send(request) {
  started ??= start();
  const reply = await started.then((worker) => exchange(worker, request)).catch(async (cause) => {
    started = null; // the next request tries again
    throw new Error(await explainWorkerFailure(cause.message, t("layout-failed")), { cause });
  });
  if (reply.error) throw new Error(reply.error);
  return reply.view;
}

/**
 * @param {Request} request
 * @returns {Promise<View>} rejects with a sentence for the reader
 */
export function askBox(request) {
  const reply = queue.then(() => send(request));
  queue = Promise.allSettled([reply]);
  return reply;
}
