// Runs a search or an export in a thread of its own, so that the page stays alive meanwhile. Its
// memory goes with it when the page ends it.
import { gunzip } from "./download.js";

self.onunhandledrejection = ({ reason }) => self.reportError(reason);
self.onmessage = async ({ data }) => {
  importScripts(data.loader);
  self.task = data.task;
  self.highwater = { host: { texts: () => data.task.texts,
    font: (n) => data.task.fonts.get(n) } };
  const go = new Go();
  const response = await fetch(data.program, { credentials: "omit" });
  const bytes = await (await gunzip(response, "application/wasm")).arrayBuffer();
  const { instance } = await WebAssembly.instantiate(bytes, go.importObject);
  await go.run(instance);
  if (data.task?.box) throw new Error("the program has ended");
};
