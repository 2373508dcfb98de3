// Lets a worker search for what the program asks for, and ends it when that is no longer wanted.
import { noticeUpdate } from "./late-failure.js";
import { program } from "./program.js";

const files = document.documentElement.dataset;
const whole = (url) => new URL(url, location.href).href;

let worker = null;
let id = 0;

export function search(quest) {
  if (worker && quest?.id !== id) {
    worker.terminate();
    worker = null;
  }
  if (!quest || quest.id === id) return;
  id = quest.id;
  const told = (data, failed) => program()?.searched(quest.id, data.worlds ?? 0, data.lines ?? 0,
    data.over ?? false, (data.found ?? []).join("\n"), failed, data.stoppedAtMB ?? 0);
  try {
    worker = new Worker(files.worker);
  } catch {
    told({}, true); // a frame without an origin of its own gets none
    return;
  }
  worker.onmessage = ({ data }) => data.runs === undefined ? told(data, false)
    : program()?.counted(quest.id, data.runs, data.broken, data.seeds, data.over);
  worker.onerror = () => {
    told({}, true);
    noticeUpdate();
  };
  worker.postMessage({ task: quest, loader: whole(files.loader), program: whole(files.finder) });
}
