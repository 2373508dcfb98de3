// The question of a scene's written branch, under its finished figure. Its row keeps its room while
// the question is not offered. publish/article/what_if.go writes the attribute.
import { create, setText, word } from "./basics.js";

/** @returns {import("./rules.js").WhatIf | null} */
export function whatIfOf(/** @type {Element} */ figure) {
  const keys = new URLSearchParams(figure.getAttribute("what-if") ?? "");
  const [name, question] = [keys.get("name"), keys.get("question")];
  return name && question ? { name, question, choices: keys.getAll("with") } : null;
}

export class WhatIfRow {
  element = create("div", { className: "what-if" });
  button = create("button", { type: "button" });
  /** The focus returns to the button when the steps close. */ wasPressed = false;

  /** @param {() => void} open */
  constructor(open) {
    this.button.onclick = () => {
      this.wasPressed = true;
      open();
    };
    this.element.append(this.button);
  }

  /** @param {import("./controls.js").State} state */
  show({ language, hasWhatIf, whatIf, parameter, steps, failed }) {
    this.element.hidden = !hasWhatIf || !!steps;
    this.button.hidden = failed || !whatIf;
    if (!whatIf) return;
    const { question, value } = whatIf;
    setText(this.button, !value ? question
      : word(language, "what-if-with", { question, control: parameter?.label ?? "", value: value.label }));
  }
}
