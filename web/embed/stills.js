// A figure's still: the author's own image or <picture>, or one of the site's.
import { create, loadScript, root, setAttributes } from "./basics.js";
import { isCustom } from "./place.js";

/**
 * What publish/site/variants.go writes to LANG/LESSON/stills.js.
 * @typedef {{variant: string[], stop: string[], caption: string}} Entry
 * @typedef {{title: string, dark: boolean, stills: Entry[]}} Index
 */

/** @type {Map<string, {index?: Index, loaded: Promise<unknown>}>} */
const indexes = new Map();

/**
 * Loads the list of a lesson's stills. Without it, a figure has no Back and Next on its still.
 * @param {string} page
 */
function requestIndex(page) {
  /** @type {{index?: Index, loaded: Promise<unknown>}} */
  const request = { loaded: loadScript(`${page}stills.js`).then((script) => {
    request.index = Reflect.get(script ?? {}, "index");
  }) };
  indexes.set(page, request);
  return request;
}

const darkQuery = /\(\s*prefers-color-scheme\s*:\s*dark\s*\)/;

/**
 * Makes a <picture> follow the page's theme, which may not be the system's.
 * @param {HTMLSourceElement[]} sources
 * @param {boolean} dark
 */
export function showTheme(sources, dark) {
  for (const source of sources) {
    const media = source.dataset.media ??= source.media;
    if (!darkQuery.test(media)) continue;
    setAttributes(source, { media: dark ? media.replace(darkQuery, "(min-width: 0)") : "not all" });
  }
}

export class Still {
  /** @type {Index | undefined} */ index;
  /** @type {Entry[]} the site's stills of this variant */ entries = [];
  position = -1;
  /** @type {HTMLImageElement | null} */ shown = null;
  #missing = "";
  #page = "";

  /**
   * @param {HTMLElement} figure
   * @param {() => void} changed
   */
  constructor(figure, changed) {
    const given = figure.querySelector("img");
    const fromSite = given?.src.startsWith(root.href) && !given.closest("picture") &&
      /\/(en|ru)\/[^/]+\/[^/]+\.svg$/.test(given.src);
    this.figure = figure;
    this.changed = changed;
    this.own = fromSite ? null : given;
    this.site = given && fromSite ? given : null;
    /** Where the recordings lie. After client-side navigation, the script may be another post's. */
    this.folder = this.own && figure.hasAttribute("recording")
      ? new URL(".", /^https?:/.test(this.own.src) ? this.own.src : `${root}figures/`) : null;
    this.ownDisplay = this.own?.style.display ?? "";
    this.sources = [...this.own?.closest("picture")?.querySelectorAll("source") ?? []];
    this.own?.addEventListener("load", changed);
    /** The light, wide still, which only paper shows. */
    this.printed = create("img", { className: "printed", loading: "lazy", alt: "" });
  }

  /** The size in points of the author's still, as the browser chose it. */
  get size() {
    const image = this.own;
    if (!image) return null;
    const sized = [this.sources.find((source) => matchMedia(source.media).matches), image]
      .find((e) => Number(e?.getAttribute("width")) > 0 && Number(e?.getAttribute("height")) > 0);
    const [width, height] = sized ? ["width", "height"].map((n) => Number(sized.getAttribute(n)))
      : [image.offsetWidth, image.offsetHeight];
    return { width, height };
  }

  /**
   * Looks for the site's stills of a link.
   * @param {string} page the lesson's address; empty if the site does not have the lesson
   * @param {URLSearchParams} keys
   */
  lookUp(page, keys) {
    const request = page ? indexes.get(page) ?? requestIndex(page) : null;
    if (page !== this.#page) request?.loaded.then(this.changed);
    this.#page = page;
    this.index = request?.index;
    this.entries = (this.index?.stills ?? [])
      .filter((s) => !isCustom(keys) && s.variant.includes(keys.get("variant") ?? ""));
    this.position = this.entries.findIndex((entry) => entry.stop.includes(keys.get("at") ?? ""));
  }

  /** @param {boolean} dark */
  showOwn(dark) {
    if (!this.own) return;
    showTheme(this.sources, dark);
    const climax = this.folder && this.figure.getAttribute("printed");
    this.#show(this.own, climax && this.folder ? new URL(climax, this.folder).href : this.own.src);
  }

  /**
   * Shows the site's still of exactly the place that was looked up, or nothing.
   * @param {URLSearchParams} keys
   * @param {boolean} dark
   */
  showSite(keys, dark) {
    const entry = this.entries[this.position];
    const at = keys.get("at") ?? "";
    const name = [entry?.stop[0] ?? (at || "index"), entry?.variant[0] ?? keys.get("variant")];
    const light = `${this.#page}${name.filter(Boolean).join(".")}.svg`;
    const src = dark && this.index?.dark ? light.replace(/svg$/, "dark.svg") : light;
    const needsIndex = keys.has("variant") && !this.site; // a site may lack the stills of variants
    const likely = this.#page && !needsIndex && !isCustom(keys) && !/^\d+$|~/.test(at);
    if (src === this.#missing || !(this.index ? entry : likely)) return this.#show(null, "");
    this.site ??= this.figure.insertBefore(new Image(760, 460), this.figure.firstChild);
    this.site.onerror = () => {
      this.#missing = src;
      this.changed();
    };
    const moved = this.site.src.replace(".dark.svg", ".svg") !== light;
    if (entry && (moved || !this.site.alt)) this.site.alt = entry.caption;
    setAttributes(this.site, { src, alt: this.site.alt || this.figure.title });
    Object.assign(this.site.style, { width: "100%", height: "auto" });
    this.#show(this.site, light);
  }

  /**
   * @param {HTMLImageElement | null} image
   * @param {string} light its address for print
   */
  #show(image, light) {
    this.shown = image;
    if (this.own) this.own.style.display = image === this.own ? this.ownDisplay : "none";
    if (this.site) this.site.style.display = image === this.site ? "block" : "none";
    setAttributes(this.printed, { src: light || null, alt: image?.alt ?? "" });
  }
}
