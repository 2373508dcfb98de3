// Under a history's editor: the words that may come next, and the form of the caret's line.
// sim/completion decides both. Only Tab in a word that is being typed is taken over.
import { around, byID, childrenOf, el, part, rich } from "./dom.js";
import { announce } from "./live.js";
import { program } from "./program.js";
import { language, t } from "./say.js";

/**
 * @typedef {import("./line-editor.js").LineEditor} LineEditor
 * @typedef {object} Help
 * @property {string} form
 * @property {string} about
 * @property {string} typed the word before the caret
 * @property {string[]} words each can replace it
 * @property {string} common as much as they all agree on
 */

const spokenWordsMax = 5;

/** @type {Help} */
const noHelp = { form: "", about: "", typed: "", words: [], common: "" };
let help = noHelp;
/** The reader has been in the editor, so its caret is where they have put it. */
let hasCaret = false;
/** @type {number | undefined} where the reader's last key has left the caret; Tab completes only there */
let typedTo;

/** @param {LineEditor} editor */
export function showLineHelp({ input }) {
  const { value, selectionStart, selectionEnd } = input;
  help = hasCaret && program()?.lineHelp(value.slice(0, selectionEnd), value.slice(selectionEnd), language()) || noHelp;
  if (selectionStart !== selectionEnd) help = { ...help, words: [] };
  const { form, about, words } = help;
  const [formNode, list] = [byID("history-form"), byID("history-words")];
  list.hidden = !hasCaret;
  const buttons = () => words.map((word, i) =>
    el("button", { type: "button", tabindex: i === 0 ? 0 : -1, value: word }, word.trim()));
  if (part(list, words, buttons)) list.scrollLeft = 0;
  const sentences = () => form ? [el("code", {}, form), el("p", {}, rich(about))]
    : [el("p", {}, t("history-comments")), el("p", { class: "for-keys" }, t("history-keys"))];
  if (part(formNode, [form, about], sentences)) formNode.scrollTop = 0;
}

/** Tells a screen reader what Tab would write, or else the choices, or else the line's form. */
function speakHelp() {
  const { typed, common, words, form } = help;
  if (!typed) return announce(form);
  if (words.length === 0) return announce("");
  const some = words.slice(0, spokenWordsMax).map((word) => word.trim()).join(", ");
  announce(common === typed ? t("history-choices", { n: words.length, words: some })
    : t("history-completes", { word: common }));
}

/** @param {LineEditor} editor @param {() => void} edited is called after a word has been written */
export function wireLineHelp(editor, edited) {
  const { input } = editor;
  const list = byID("history-words");
  const write = (/** @type {string} */ word) => {
    const caret = input.selectionEnd;
    const hasSpace = word.endsWith(" ") && input.value[caret] === " ";
    input.focus();
    editor.replace(caret - help.typed.length, hasSpace ? caret + 1 : caret, word);
    typedTo = undefined;
    edited();
    announce(word);
  };
  const follow = () => {
    if (document.activeElement !== input) return;
    hasCaret = true;
    if (input.selectionStart !== typedTo) typedTo = undefined;
    showLineHelp(editor);
  };
  document.addEventListener("selectionchange", follow);
  for (const type of ["focus", "keyup", "click"]) input.addEventListener(type, follow);
  input.addEventListener("blur", () => {
    typedTo = undefined;
  });
  input.addEventListener("input", () => {
    typedTo = input.selectionEnd;
    follow();
    speakHelp();
  });
  input.addEventListener("keydown", (event) => {
    if (event.key === "Escape") typedTo = undefined;
    const isChord = event.shiftKey || event.ctrlKey || event.altKey || event.metaKey;
    if (event.key !== "Tab" || isChord || event.isComposing || typedTo !== input.selectionStart) return;
    if (!help.typed || help.words.length === 0 || help.common === help.typed) return;
    event.preventDefault();
    write(help.common);
  });
  // The editor keeps the focus, and so a phone keeps its keyboard.
  list.addEventListener("mousedown", (event) => around(event, "button") && event.preventDefault());
  list.addEventListener("click", (event) => {
    const word = around(event, "button")?.getAttribute("value");
    if (word) write(word);
  });
  list.addEventListener("keydown", (event) => moveAmongWords(event, childrenOf(list), input));
}

/** @param {KeyboardEvent} event @param {HTMLElement[]} buttons @param {HTMLElement} input */
function moveAmongWords(event, buttons, input) {
  const at = buttons.findIndex((button) => button === event.target);
  const next = { ArrowRight: buttons.at((at + 1) % buttons.length), ArrowLeft: buttons.at(at - 1),
    Home: buttons[0], End: buttons.at(-1), Escape: input, ArrowUp: input }[event.key];
  if (!next) return;
  event.preventDefault();
  if (next !== input) for (const button of buttons) button.tabIndex = button === next ? 0 : -1;
  next.focus();
}
