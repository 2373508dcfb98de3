// What the two kinds of figure share: the player with all its controls, and the bare picture.
import { create, root, setAttributes, setText, word } from "./basics.js";
import { keysOf } from "./place.js";
import { refresh } from "./schedule.js";
import { Still } from "./stills.js";
import { backdrop } from "./theme.js";

/** @typedef {Record<string, any>} Message to or from a frame; see docs/reference/figures.md */

/** Slide decks keep the neighbouring slides in place, and make them transparent. */
export const isVisible = (/** @type {Element} */ element) =>
  element.checkVisibility?.({ checkOpacity: true, checkVisibilityCSS: true }) ?? true;

export class View {
  running = false;
  ready = false;
  /** Why the figure cannot run. */ failure = "";
  /** The failure may not happen again. */ #passing = false;
  near = false;
  far = false;
  /** The part of the figure that is in the viewport, or of the viewport that it fills. */ share = 0;

  /**
   * @param {HTMLElement} element
   * @param {ShadowRoot} shadow
   */
  constructor(element, shadow) {
    this.element = element;
    this.shadow = shadow;
    this.keys = keysOf(element);
    this.still = new Still(element, refresh);
    this.message = create("p", { className: "message", role: "alert" });
    this.box = create("div", { className: "box" });
    this.box.append(create("slot"), this.still.printed, this.message);
    shadow.replaceChildren(this.box);
  }

  get visible() { return isVisible(this.element); }

  get inView() { return this.share >= 0.6; }

  /** @returns {string[] | null} the stops that it can go to, if they are known yet */
  get stops() { return null; }

  /** @returns {boolean} whether it is at a stop at which the reader decides */
  get waits() { return false; }

  get language() {
    return /^ru/i.test(this.keys.get("lang") ?? document.documentElement.lang) ? "ru" : "en";
  }

  get theme() {
    const theme = this.keys.get("theme") ?? "auto";
    return theme !== "auto" ? theme : backdrop(this.element).dark ? "dark" : "light";
  }

  get file() {
    const src = this.element.getAttribute("src");
    return src === null ? null : new URL(src, document.baseURI);
  }

  /** The site that has the lesson's page and the simulator. */
  get site() {
    const named = this.element.getAttribute("site")?.replace(/\/?$/, "/");
    const url = named && URL.canParse(named, document.baseURI) && new URL(named, document.baseURI);
    if (url && /^https?:$/.test(url.protocol)) return url;
    return this.still.folder ? new URL("..", this.still.folder) : root;
  }

  /** The address of the lesson's page. */
  get page() {
    const lesson = this.file ? "open" : this.keys.get("lesson") ?? "";
    return this.pageBeside(`${encodeURIComponent(lesson)}/`);
  }

  /** @param {string} page its address from the directory of a language */
  pageBeside(page) { return `${this.site}${this.language}/${page}`; }

  /** Tells a frame where the lesson file is. It may fetch only from its own origin. */
  get fileQuery() {
    const { file } = this;
    if (!file) return "";
    return file.origin === this.site.origin ? `?src=${encodeURIComponent(file.href)}` : "?from=parent";
  }

  /** Brings the figure up to date with its state and with the page. */
  update() {
    if (!this.file && !this.keys.get("lesson") && !this.failure) {
      this.failure = word(this.language, "no-lesson");
      queueMicrotask(() => this.emit({ type: "error", text: this.failure, fatal: true }));
    }
    const text = this.still.shown ? "" : this.failure; // a reader is better off with the still
    setText(this.message, text && `Highwater: ${text.replaceAll("`", "")}`);
    setAttributes(this.box, { "data-still": this.still.shown ? "" : null });
  }

  /** Asks for the still for paper. A browser that does not wait for it prints the one on screen. */
  beforePrint() {
    const { printed } = this.still;
    this.update();
    printed.loading = "eager";
    printed.onload = () => setAttributes(this.box, { "data-as-on-screen": null });
    setAttributes(this.box, { "data-as-on-screen": printed.naturalWidth ? null : this.theme });
  }

  /** Downloads what the reader may ask for next. It never rejects. */
  async prepare() {}

  /** Shows a figure for which only stills stand so far. */
  wake() {}

  /** @type {(stop: string) => void} */
  go() {}

  /** @type {(cues: import("./engine.js").Cue[]) => void} which are all of its own */
  expectCues() {}

  /** @type {(cue: import("./engine.js").Cue | null, plays: boolean) => void} of the paragraph that is being read */
  followCue(cue) {
    if (cue) this.go(cue.stop);
  }

  /** @param {import("./engine.js").Cue} cue */
  askCue(cue) { this.go(cue.stop); }

  start() { this.running = true; }

  stop() { this.running = this.ready = false; }

  /** Stops, and removes the picture. */
  close() { this.stop(); }

  /** @param {Message} message */
  emit(message) {
    if (message.type === "error") console.error(`Highwater: ${message.text}`, this.element);
    const detail = { highwater: 1, ...message };
    this.element.dispatchEvent(new CustomEvent("highwater", { detail, bubbles: true }));
  }

  /**
   * @param {string} text
   * @param {boolean} passing
   */
  fail(text, passing = false) {
    [this.failure, this.#passing] = [text, passing];
    this.close();
    this.update();
    refresh();
    this.emit({ type: "error", text, fatal: true });
  }

  /** Lets a figure whose download has failed start again. */
  recover() {
    if (this.#passing) [this.failure, this.#passing] = ["", false];
  }

  /** @param {string} text a mistake that does not stop the figure */
  warn(text) { this.emit({ type: "error", text }); }

  /** @param {string} stop one that the figure does not have */
  refuse(stop) {
    this.warn(word(this.language, "no-stop", { stop, stops: this.stops?.join(", ") ?? "" }));
  }

  /** Fetches the lesson file for a site that may not. */
  async fetchFile() {
    const { file } = this;
    try {
      const response = await fetch(file ?? "", { cache: "no-cache" });
      if (!response.ok) throw new Error(`HTTP ${response.status}`);
      return await response.blob();
    } catch (error) {
      throw new Error(`${file}: ${/** @type {Error} */ (error).message}`, { cause: error });
    }
  }
}
