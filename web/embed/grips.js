// The objects of a picture that can be dragged to a move's target. Each such move can be pressed too.
import { create, followPointer, moveTo } from "./basics.js";

/**
 * @typedef {import("./engine.js").Move} Move
 * @typedef {import("./engine.js").Box} Box
 */

export class Grips {
  element = create("div", { className: "grips" });
  /** @type {Move[][]} the moves of each grip */ #groups = [];
  #carried = create("div", { className: "carried", hidden: true });
  #landing = create("div", { className: "landing", hidden: true });
  /** @type {HTMLElement[]} */ #nodes = [];

  /**
   * @param {(move: Move) => void} press
   * @param {() => SVGElement | null} picture
   */
  constructor(press, picture) {
    this.press = press;
    this.picture = picture;
    this.element.append(this.#landing, this.#carried);
  }

  /** @param {Move[]} moves */
  show(moves) {
    const grips = [...new Set(moves.flatMap(({ grip }) => grip ? [String(grip)] : []))];
    this.#groups = grips.map((grip) => moves.filter((move) => String(move.grip) === grip));
    while (this.#nodes.length < grips.length) this.#add();
    this.#nodes.forEach((node, i) => {
      const box = this.#groups[i]?.[0].grip;
      node.hidden = !box;
      if (box) moveTo(node, box);
    });
  }

  #add() {
    const index = this.#nodes.length;
    const node = create("span", { className: "grip" });
    this.#nodes.push(node);
    this.element.append(node);
    followPointer(node, {
      drag: (event) => this.#carry(this.#groups[index] ?? [], event),
      release: (event, dragged) => {
        const moves = this.#groups[index] ?? [];
        const move = dragged || moves.length > 1 ? this.#moveAt(moves, event) : moves[0];
        if (move) this.press(move);
      },
      end: () => {
        this.#carried.hidden = true;
        this.#landing.hidden = true;
      },
    });
  }

  /**
   * The move whose target is nearer to the pointer than any other, and than the grip itself.
   * @param {Move[]} moves
   * @param {PointerEvent} event
   */
  #moveAt(moves, { clientX, clientY }) {
    const frame = this.element.getBoundingClientRect();
    const distance = (/** @type {Box} */ [left, top, width, height]) =>
      Math.hypot(frame.left + frame.width * (left + width / 2) - clientX,
        frame.top + frame.height * (top + height / 2) - clientY);
    const distances = moves.map(({ targets }) => Math.min(...targets.map(distance)));
    const least = Math.min(...distances);
    const move = moves[distances.indexOf(least)];
    return move?.grip && least < distance(move.grip) ? move : null;
  }

  /**
   * Shows a copy of the object under the pointer, and where it would land.
   * @param {Move[]} moves
   * @param {PointerEvent} event
   */
  #carry(moves, event) {
    const grip = moves[0]?.grip;
    if (!grip) return;
    if (this.#carried.hidden) this.#pickUp(grip);
    const frame = this.element.getBoundingClientRect();
    const [, , width, height] = grip;
    moveTo(this.#carried, [(event.clientX - frame.left) / frame.width - width / 2,
      (event.clientY - frame.top) / frame.height - height / 2, width, height]);
    const move = this.#moveAt(moves, event);
    this.#landing.hidden = !move;
    if (move) moveTo(this.#landing, move.targets[0]);
  }

  /** @param {Box} grip */
  #pickUp([left, top, width, height]) {
    const copy = this.picture()?.cloneNode(true);
    if (!(copy instanceof SVGSVGElement)) return;
    const whole = copy.viewBox.baseVal;
    copy.setAttribute("viewBox", [left * whole.width, top * whole.height, width * whole.width,
      height * whole.height].join(" "));
    this.#carried.replaceChildren(copy);
    this.#carried.hidden = false;
  }
}
