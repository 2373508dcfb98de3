// The program behind the page. There is one while it runs; lines said before it is there wait.
import { endWalkthrough, walk } from "./walkthrough.js";

let functions = null;
const waiting = [];

export function connect(f) {
  functions = f;
  endWalkthrough();
  // The program opens the address next, which would undo them.
  queueMicrotask(() => waiting.splice(0).forEach(say));
}

export function disconnect() {
  functions = null;
}

export const program = () => functions;

// say performs a line, now or when the program has arrived.
export function say(line) {
  if (!line) return;
  if (functions) functions.say(line);
  // The stills have shown the explanation, so a late answer does not move the reader on.
  else if (!walk(line)) waiting.push(line.replace(/^(answer .*) play$/, "$1"));
}
