// What the reader can do on the objects of a picture. The picture draws each invitation, and these
// elements lie over it.
import { create, keepKeysFromSlides, moveTo, setAttributes } from "./basics.js";
import { Grips } from "./grips.js";

/**
 * @typedef {import("./engine.js").Move} Move
 * @typedef {import("./engine.js").Box} Box
 * @typedef {{move: Move, box: Box}} Target
 */

/**
 * @param {Box} outer
 * @param {Box} inner
 */
function holdsMiddleOf([left, top, width, height], inner) {
  const x = inner[0] + inner[2] / 2;
  const y = inner[1] + inner[3] / 2;
  return x >= left && x <= left + width && y >= top && y <= top + height;
}

/** Elements that outlive the reports, so that a press or the focus stays with a moving object. */
class Targets {
  element = create("div");
  /** @type {Map<string, Target & {node: HTMLElement}>} */ #shown = new Map();

  /**
   * @param {"button" | "span"} tag a span repeats a button for the pointer
   * @param {(move: Move) => void} press
   */
  constructor(tag, press) {
    this.tag = tag;
    this.press = press;
  }

  /** @param {Map<string, Target>} wanted */
  show(wanted) {
    for (const key of [...this.#shown.keys()]) {
      if (!wanted.has(key)) this.#withdraw(key, wanted);
    }
    /** @type {HTMLElement | null} */ let previous = null;
    for (const [key, { move, box }] of wanted) {
      const node = this.#shown.get(key)?.node ?? create(this.tag);
      if (!node.isConnected) this.element.insertBefore(node, previous?.nextSibling ?? null);
      this.#shown.set(key, { move, box, node });
      previous = node;
      moveTo(node, box);
      node.onclick = () => this.press(move);
      if (this.tag !== "button") continue;
      setAttributes(node, { type: "button", value: move.line, "aria-label": move.name,
        "aria-disabled": null, "aria-pressed": move.setting ? String(!!move.chosen) : null });
    }
  }

  /**
   * A button that has the focus stays, and becomes the move that takes its place, if one does. Where
   * it is the only one left, any new move will do.
   * @param {string} key
   * @param {Map<string, Target>} wanted
   */
  #withdraw(key, wanted) {
    const gone = this.#shown.get(key);
    if (!gone?.node.matches(":focus")) {
      gone?.node.remove();
      this.#shown.delete(key);
      return;
    }
    gone.node.onclick = null;
    setAttributes(gone.node, { "aria-disabled": "true" });
    const [heir] = [...wanted].find(([other, { box }]) =>
      !this.#shown.has(other) && (this.#shown.size === 1 || holdsMiddleOf(gone.box, box))) ?? [];
    if (!heir) return;
    this.#shown.delete(key);
    this.#shown.set(heir, gone);
  }
}

export class Moves {
  element = create("div", { className: "moves" });

  /**
   * @param {(move: Move) => void} press
   * @param {() => SVGElement | null} picture
   */
  constructor(press, picture) {
    this.margins = new Targets("span", press);
    this.margins.element.className = "margins";
    this.objects = new Targets("span", press);
    this.buttons = new Targets("button", press);
    this.grips = new Grips(press, picture);
    this.element.append(this.margins.element, this.objects.element, this.grips.element,
      this.buttons.element);
    keepKeysFromSlides(this.element);
  }

  /** @param {Move[]} moves */
  show(moves) {
    this.objects.show(new Map(moves.flatMap((move) =>
      move.targets.slice(0, -1).map((box, i) => [`${move.line} ${i}`, { move, box }]))));
    const buttons = new Map(moves.map((move) =>
      [move.line, { move, box: move.targets[move.targets.length - 1] }]));
    this.margins.show(buttons);
    this.buttons.show(buttons);
    this.grips.show(moves);
  }
}
