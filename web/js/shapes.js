// Applies the changes between frames to an <svg>. They come from a running simulator or from a
// recording; viz/paint/vector describes them.

/**
 * @typedef {Record<string, string | number>} Fields
 * @typedef {(number | Fields)[]} Changes
 * @typedef {object} Shape
 * @property {Fields} fields
 * @property {Fields | null} unwritten the fields that its element does not have yet
 * @property {SVGElement} [element]
 */

const svgNamespace = "http://www.w3.org/2000/svg";
const shapeKinds = ["svg", "rect", "path", "text"];

/** @type {Record<string, string>} */
const attributeNames = { x: "x", y: "y", w: "width", h: "height", r: "rx", d: "d", c: "class",
  z: "font-size", l: "textLength", fo: "fill-opacity", so: "stroke-opacity", sw: "stroke-width",
  sd: "stroke-dasharray", n: "data-names" };

const viewBoxOf = (/** @type {Fields} */ { x = 0, y = 0, w = 0, h = 0 }) => `${x} ${y} ${w} ${h}`;

/**
 * A finding is seen if its place lies between two variables, which a figure sets. All three are whole
 * numbers, so the opacity comes to at most 0 or at least 1.
 * @param {string} place
 */
const opacityOfFinding = (place) =>
  `calc(1 + min(${place} - var(--found-from, 0), var(--found-to, 1000) - ${place}))`;

export class Shapes {
  svg = document.createElementNS(svgNamespace, "svg");
  /** @type {Shape[]} */ #list = [];
  /** @type {Shape[]} */ #removed = [];
  #rearranged = false;
  #paint;

  /** @param {(colour: string) => string} paint gives the CSS for a colour's six digits */
  constructor(paint = (colour) => `#${colour}`) {
    this.#paint = paint;
    this.svg.setAttribute("fill", "none");
    this.svg.setAttribute("aria-hidden", "true");
  }

  /** Starts again from an empty picture. */
  clear() { this.apply([-this.#list.length]); }

  /**
   * Changes the shapes, but not yet the page, so frames that nobody will see cost little.
   * @param {Changes} changes
   */
  apply(changes) {
    let next = 0;
    for (const edit of changes) {
      if (typeof edit === "number" && edit > 0) {
        next += edit;
      } else if (typeof edit === "number") {
        this.#removed.push(...this.#list.splice(next, -edit).filter((shape) => shape.element));
        this.#rearranged = true;
      } else if (edit.k) {
        if (!shapeKinds.includes(String(edit.k))) throw new Error(`unknown shape ${edit.k}`);
        this.#list.splice(next++, 0, { fields: { ...edit }, unwritten: { ...edit } });
        this.#rearranged = true;
      } else {
        const shape = this.#list[next++];
        Object.assign(shape.fields, edit);
        Object.assign(shape.unwritten ??= {}, edit);
      }
    }
  }

  /** Brings the page up to date. */
  draw() {
    for (const shape of this.#list) if (shape.unwritten) this.#write(shape, shape.unwritten);
    if (this.#rearranged) this.#arrange();
  }

  /**
   * @param {Shape} shape
   * @param {Fields} fields
   */
  #write(shape, fields) {
    const kind = shape.fields.k;
    if (!shape.element) {
      shape.element = document.createElementNS(svgNamespace, String(kind));
      if (kind === "path") shape.element.setAttribute("stroke-linejoin", "round");
    }
    const { element } = shape;
    for (const name in fields) {
      const value = String(fields[name]);
      const attribute = attributeNames[name];
      if (attribute && value) element.setAttribute(attribute, value);
      else if (attribute) element.removeAttribute(attribute);
      else if (name === "t") element.textContent = value;
      else if (name === "fi") element.style.opacity = value && opacityOfFinding(value);
      else if (name === "f") element.style.fill = value && this.#paint(value);
      else if (name === "s") element.style.stroke = value && this.#paint(value);
    }
    shape.unwritten = null;
    if (kind !== "svg") return;
    element.setAttribute("viewBox", viewBoxOf(shape.fields));
    if (shape === this.#list[0]) this.svg.setAttribute("viewBox", viewBoxOf(shape.fields));
  }

  /** Puts each element into its clip, and moves only those that are out of place. */
  #arrange() {
    for (const { element } of this.#removed.splice(0)) element?.remove();
    /** @type {Element} */ let clip = this.svg;
    /** @type {Map<Element, Element>} the last child that each parent has been given */
    const placed = new Map();
    for (const { element, fields } of this.#list) {
      if (!element) continue;
      /** @type {Element} */ const parent = fields.k === "svg" ? this.svg : clip;
      const before = placed.get(parent);
      const place = before ? before.nextSibling : parent.firstChild;
      if (place !== element) parent.insertBefore(element, place);
      placed.set(parent, element);
      if (fields.k === "svg") clip = element;
    }
    if (this.#list.length) this.svg.setAttribute("viewBox", viewBoxOf(this.#list[0].fields));
    this.#rearranged = false;
  }
}
