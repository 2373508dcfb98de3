// A level's recording has only its first design. Until the simulator arrives, this layer keeps the
// picture honest: it shows the dials as they were pressed, and veils a game that is not the reader's.
import { create, moveTo, setText, word } from "./basics.js";

/**
 * @typedef {import("./engine.js").Move} Move
 * @typedef {{presses: string[], isOtherGame: boolean}} Wait
 */

const dialOf = (/** @type {string} */ line) => line.match(/^machine dial=[^:]+/)?.[0];

export class LevelWait {
  element = create("div", { className: "wait" });
  #dials = create("div", { ariaHidden: "true" });
  #resume = create("button", { type: "button", hidden: true });

  /** @param {() => void} resume asks for the simulator */
  constructor(resume) {
    this.#resume.onclick = resume;
    this.element.append(this.#dials, this.#resume);
  }

  /**
   * Returns the moves that can be pressed.
   * @param {Wait | null} wait
   * @param {Move[]} moves of the picture
   * @param {string} language
   */
  show(wait, moves, language) {
    this.#resume.hidden = !wait?.isOtherGame;
    this.#dials.replaceChildren();
    if (!wait) return moves;
    setText(this.#resume, word(language, "resume-game"));
    return wait.isOtherGame ? [] : moves.map((move) => this.#showValue(move, wait.presses));
  }

  /**
   * @param {Move} move
   * @param {string[]} presses
   */
  #showValue(move, presses) {
    const dial = dialOf(move.line);
    const pressed = dial && presses.findLast((line) => dialOf(line) === dial);
    if (!pressed) return move;
    const chosen = move.line === pressed;
    const value = create("span", { className: chosen ? "chosen" : "",
      textContent: move.name.split(": ").at(-1) });
    moveTo(value, move.targets[move.targets.length - 1]);
    this.#dials.append(value);
    return { ...move, chosen };
  }
}
