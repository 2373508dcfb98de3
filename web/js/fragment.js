// Parses and prints a link, as book/link does. It knows no key's meaning. Code that needs
// another link changes the value and prints it again, and never edits the text.

/** @type {Record<string, string>} where a fragment differs from the query of a form */
const fragmentForms = { "+": "%20", "*": "%2A", "%2F": "/", "%7E": "~" };

const escape = (/** @type {string} */ text) => String(new URLSearchParams({ "": text })).slice(1)
  .replace(/[+*]|%2F|%7E/g, (form) => fragmentForms[form]);

function isDamaged(/** @type {string} */ item) {
  try {
    decodeURIComponent(item);
    return false;
  } catch {
    return true;
  }
}

/**
 * The keys of a fragment, and their page. URLSearchParams alone would read a plus as a space, take
 * the first of two equal keys, and print "end" as "end=". The methods added here return a copy.
 */
export class Link extends URLSearchParams {
  /** The part before the fragment. It may be empty. */
  page = "";
  /**
   * @type {Map<string, string>} by name, the keys that are printed as they came: a bare one, such
   *   as an anchor, and a damaged one, which the simulator will name
   */
  #verbatim = new Map();

  /** @param {string} text an address, a fragment, or the keys of one */
  constructor(text = "") {
    super();
    // A link may be copied from HTML, and WordPress appends a second fragment.
    const [page, fragment] = text.trim().replaceAll("&amp;", "&").split("#");
    const isKeys = fragment === undefined && /^[^/?=]*=/.test(page);
    this.page = isKeys ? "" : page;
    for (const item of (isKeys ? page : fragment ?? "").split("&").filter(Boolean)) {
      const [[name, value]] = new URLSearchParams(`&${item.replaceAll("+", "%2B")}`);
      this.set(name, value);
      if (isDamaged(item)) this.#verbatim.set(name, item);
      else if (!item.includes("=")) this.#verbatim.set(name, escape(name));
    }
  }

  /**
   * @param {string} name
   * @param {string} value
   */
  set(name, value) {
    this.#verbatim.delete(name);
    super.set(name, value);
  }

  /** The name of the first key that has no equals sign, or empty. */
  get anchor() {
    return [...this.keys()].find((name) => this.#verbatim.get(name) === escape(name)) ?? "";
  }

  /** @param {(name: string, place: number) => boolean} keeps */
  filter(keeps) {
    const copy = new Link().#take(this, [...this.keys()].filter(keeps));
    copy.page = this.page;
    return copy;
  }

  copy() { return this.filter(() => true); }

  /** @param {string[]} names */
  without(...names) { return this.filter((name) => !names.includes(name)); }

  /** @param {Record<string, string>} values each is set in its place, or else at the end */
  with(values) {
    const copy = this.copy();
    for (const [name, value] of Object.entries(values)) copy.set(name, value);
    return copy;
  }

  /** @param {string} name of a key without an equals sign */
  withAnchor(name) { return this.merge(new Link(`#${escape(name)}`)); }

  /** @param {Link} other all of its keys are set */
  merge(other) { return this.copy().#take(other, [...other.keys()]); }

  /** @param {string} page */
  on(page) { return Object.assign(this.copy(), { page }); }

  /**
   * @param {Link} other
   * @param {string[]} names
   */
  #take(other, names) {
    for (const name of names) {
      const item = other.#verbatim.get(name);
      this.set(name, other.get(name) ?? "");
      if (item) this.#verbatim.set(name, item);
    }
    return this;
  }

  /** The keys alone, without the number sign. */
  get fragment() {
    return [...this].map(([name, value]) =>
      this.#verbatim.get(name) ?? `${escape(name)}=${escape(value)}`).join("&");
  }

  /** The page, and the fragment if there is a key. */
  toString() { return this.size ? `${this.page}#${this.fragment}` : this.page; }
}

/** The address of this page. */
export const currentLink = () => new Link(location.href);
