// The program behind the page. There is one while it runs; lines said before it is there wait.

let functions = null;
const waiting = [];

export function connect(f) {
  functions = f;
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
  else waiting.push(line);
}
