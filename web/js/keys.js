// Shortcuts. What a key does is a line in the program's own table; here it is only decided whose
// key it is: single keys act while the focus is in the figure and not in something that needs the
// key itself, and Tab is never touched.
import { $ } from "./dom.js";
import { passKey } from "./frame.js";
import { chordOf, codeOf } from "./key-code.js";
import { say } from "./program.js";

// Until the program has arrived, these move between stills.
const earlyKeys = { ArrowRight: "next", PageDown: "next", ArrowLeft: "prev", PageUp: "prev" };

const mine = {
  text: (e) => e.matches("input:not([type=range]), textarea, select, [contenteditable]"),
  press: (e) => e.matches("button, a[href], summary, .term"),
};

// The keys that walk the things on the stage.
const walks = /^Arrow(Up|Down)$/;

// A page of its own hears its keys before anything has the focus, a figure in an article only once
// it had it; whoever pressed Escape has them back until he returns into the figure.
let released = window.parent !== window;

// A button that was pressed by a pointer keeps the focus, so that Tab goes on from there, but not the
// space bar: that plays, and does not press again.
let byPointer = false;

export function keys(program) {
  document.addEventListener("pointerdown", () => { byPointer = true; }, true);
  document.addEventListener("keyup", (e) => {
    if (byPointer && e.code === "Space" && mine.press(e.target) &&
      $("figure").contains(e.target)) e.preventDefault();
  }, true);
  $("figure").addEventListener("focusin", () => { released = false; });
  document.addEventListener("keydown", (e) => {
    if (e.code !== "Space") byPointer = false;
    if ((e.ctrlKey || e.metaKey) && codeOf(e) === "KeyZ" && !mine.text(e.target)) {
      if (program()?.key(e.shiftKey ? "Control+Shift+KeyZ" : "Control+KeyZ")) e.preventDefault();
      return;
    }
    const scrolls = document.documentElement.dataset.form === "stack";
    if (e.target === document.body && (released || scrolls)) return;
    if (e.defaultPrevented || e.isComposing || e.ctrlKey || e.metaKey || e.altKey) return;
    if (e.key === "Escape") return leave(e, program());
    if (e.target === $("slider-range") && /^(Arrow|Home$|End$)/.test(e.code)) return;
    if (e.code === "Tab" || /^F\d+$/.test(e.code) || mine.text(e.target)) return;
    if (mine.press(e.target) && (e.code === "Enter" || e.code === "Space" && !byPointer)) return;
    if (walks.test(e.code) && e.target !== $("stage")) return; // they scroll what has the focus
    if (passKey(e)) return;
    const answer = document.querySelectorAll("#question .unanswered button")[e.code.match(/^Digit(\d)$/)?.[1] - 1];
    if (answer && !e.shiftKey) return answer.click();
    if (!program() && earlyKeys[e.code]) say(earlyKeys[e.code]);
    else if (!program()?.key(chordOf(e))) return;
    e.preventDefault();
  });
}

// leave closes what is open, or lets go of what is selected, or else gives the keys back to the
// page.
function leave(e, program) {
  const menu = document.querySelector("details.menu[open]");
  const opener = [["settings", "settings-open"], ["figure", "more"]]
    .find(([node]) => $(node).classList.contains(node === "settings" ? "open" : "more"));
  if (menu) {
    menu.open = false;
    $("settings-open").focus();
  } else if (opener) {
    $(opener[1]).click();
    $(opener[1]).focus();
  } else if (program?.key("Escape")) {
    if ($("chosen").contains(e.target)) $("stage").focus();
  } else if (e.target === $("stage")) {
    $("stage").blur();
    released = true;
    return;
  } else {
    return;
  }
  e.preventDefault();
}
