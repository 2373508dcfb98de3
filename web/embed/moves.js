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

/**
 * Sorts from top to bottom, and each row from left to right. The moves on the cluster stay together,
 * whatever stands beside them.
 * @template {Target} T
 * @param {T[]} targets
 */
function inReadingOrder(targets) {
  /** @type {T[][]} */ const rows = [];
  for (const target of [...targets].sort((a, b) => a.box[1] - b.box[1])) {
    const row = rows.at(-1);
    if (row && !isBelow(target.box, row[0].box)) row.push(target);
    else rows.push([target]);
  }
  const sorted = rows.flatMap((row) => row.sort((a, b) => a.box[0] - b.box[0]));
  const others = sorted.filter((target) => !actsOnCluster(target));
  others.splice(sorted.findIndex(actsOnCluster), 0, ...sorted.filter(actsOnCluster));
  return others;
}

/** @param {Target} target */
const actsOnCluster = ({ move }) => move.line.startsWith("move ");

/**
 * @param {Box} box
 * @param {Box} other
 */
const isBelow = (box, [, top, , height]) => box[1] > top + height / 2;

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
    for (const [key, { move, box }] of wanted) {
      const node = this.#shown.get(key)?.node ?? create(this.tag);
      if (!node.isConnected) this.element.append(node);
      this.#shown.set(key, { move, box, node });
      moveTo(node, box);
      node.onclick = () => this.press(move);
      if (this.tag !== "button") continue;
      setAttributes(node, { type: "button", value: move.line, "aria-label": move.name,
        "aria-disabled": move.unavailable ? "true" : null,
        "aria-pressed": move.setting ? String(!!move.chosen) : null });
    }
    if (this.tag === "button") this.#order();
  }

  /** Keeps the order of Tab. A button that is moved would lose its focus or its press. */
  #order() {
    const nodes = inReadingOrder([...this.#shown.values()]).map(({ node }) => node);
    const isInOrder = nodes.every((node, i) => node === this.element.children[i]);
    if (isInOrder || nodes.some((node) => node.matches(":active"))) return;
    const fixed = Math.max(nodes.findIndex((node) => node.matches(":focus")), 0);
    nodes[fixed].before(...nodes.slice(0, fixed));
    nodes[fixed].after(...nodes.slice(fixed + 1));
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
    /** The buttons under a machine's time bar, which Tab reaches after that. */
    this.later = new Targets("button", press);
    this.later.element.className = "moves";
    this.grips = new Grips(press, picture);
    this.element.append(this.margins.element, this.objects.element, this.grips.element,
      this.buttons.element);
    keepKeysFromSlides(this.element);
    keepKeysFromSlides(this.later.element);
  }

  /**
   * @param {Move[]} moves
   * @param {Box} [timeBar]
   */
  show(moves, timeBar) {
    const available = moves.filter((move) => !move.unavailable);
    this.objects.show(new Map(available.flatMap((move) =>
      move.targets.slice(0, -1).map((box, i) => [`${move.line} ${i}`, { move, box }]))));
    const buttons = new Map(moves.map((move) =>
      [move.line, { move, box: move.targets[move.targets.length - 1] }]));
    this.margins.show(new Map([...buttons].filter(([, { move }]) => !move.unavailable)));
    const later = new Map([...buttons].filter(([, target]) =>
      timeBar && isBelow(target.box, timeBar) && !actsOnCluster(target)));
    this.buttons.show(new Map([...buttons].filter(([line]) => !later.has(line))));
    this.later.show(later);
    this.grips.show(available);
  }
}
