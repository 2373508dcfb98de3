// The program behind the page. There is one while it runs; lines said before it is there wait.

let functions = null;
// What the reader has pressed meanwhile, in order.
let waiting = [];
let pressed = null;
const listeners = [];

export function connect(f) {
  functions = f;
}

export function disconnect() {
  functions = null;
}

export const program = () => functions;

// say performs a line, now or when the program has arrived.
export function say(line) {
  if (!line) return;
  if (functions) functions.say(line);
  else keepPress(pressed?.dataset.say && !line.startsWith("do ") ? line : "", () => say(line));
}

addEventListener("click", ({ target }) => {
  pressed = target.closest?.("button");
  setTimeout(() => { pressed = null; });
}, true);

// keepPress puts off an action until the program shows its first moment, and marks its control as busy.
// One with a name replaces its own repeat: the reader has pressed again because nothing happened. A command
// to the cluster has none, because each counts.
export function keepPress(name, action, control = pressed) {
  if (name && waiting.at(-1)?.name === name) waiting.pop().control?.removeAttribute("aria-busy");
  waiting.push({ name, action, control });
  control?.setAttribute("aria-busy", "true");
  for (const listener of listeners) listener();
}

export function onKeptPress(listener) {
  listeners.push(listener);
}

// forgetPresses returns their actions.
export function forgetPresses() {
  const kept = waiting;
  waiting = [];
  for (const { control } of kept) control?.removeAttribute("aria-busy");
  return kept.map(({ action }) => action);
}
