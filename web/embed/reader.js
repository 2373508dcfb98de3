// What the reader of the page has done and asked for, which decides when the simulator is fetched.
import { refresh } from "./schedule.js";

export const reader = {
  /** They have scrolled, or pressed anything. */ hasActed: false,
  get savesData() { return !!Reflect.get(navigator, "connection")?.saveData; },
};

export function listenToReader() {
  const note = () => {
    reader.hasActed = true;
    refresh();
  };
  reader.hasActed = scrollY > 0; // on a slow link, the text arrives well before this script
  for (const type of ["scroll", "pointerdown", "keydown"]) {
    addEventListener(type, note, { capture: true, passive: true, once: true });
  }
}
