// A figure with the lesson's own controls: first a still with Back and Next, then the live page.
import { Link } from "../js/fragment.js";
import { create, greetingTime, setText, word } from "./basics.js";
import { keysOf } from "./place.js";
import { refresh, views } from "./schedule.js";
import { View } from "./view.js";

/** @typedef {import("./view.js").Message} Message */

const controlsHeight = 180;
const buttonStyle = "font:inherit;color:inherit;background:none;border:1px solid;" +
  "border-radius:22px;min-height:44px;padding:0 22px;cursor:pointer";

/** Passes each frame's messages to its player. */
export function listenToFrames() {
  addEventListener("message", ({ source, origin, data }) => {
    for (const view of views.values()) {
      const own = view instanceof Player && view.frame?.contentWindow === source;
      if (own && origin === view.site.origin && data?.highwater === 1) view.receive(data);
    }
  });
}

export class Player extends View {
  /** @type {HTMLIFrameElement | null} */ frame = null;
  #greeted = false;
  /** It has left the place that the author's own still shows. */ #moved = false;
  #height = 0;
  #openedAt = "";
  #firstLink = "";
  #theme = "";
  /** @type {string[] | null} */ #stops = null;

  /**
   * @param {HTMLElement} element
   * @param {ShadowRoot} shadow
   */
  constructor(element, shadow) {
    super(element, shadow);
    this.box.classList.add("player");
    const { own } = this.still;
    if (own) Object.assign(own.style, { width: "100%", height: "auto" });
    this.still.ownDisplay = "block";
    this.note = create("p", {}, "color:inherit;margin:auto;padding:16px");
    this.buttons = [-1, 1].map((by) =>
      create("button", { type: "button", onclick: () => this.#step(by) }, buttonStyle));
    this.bar = create("div", {}, "gap:8px;padding:8px 16px;margin-top:auto");
    this.bar.append(...this.buttons);
    this.box.addEventListener("click", (e) => {
      if (e.ctrlKey || e.metaKey || e.shiftKey || this.failure) return;
      e.preventDefault();
    });
  }

  get stops() {
    const { entries } = this.still;
    return this.#stops ?? (entries.length ? entries.map((entry) => entry.stop[0]) : null);
  }

  update() {
    const { still, keys, theme, note, bar, element } = this;
    if (!bar.parentNode) element.append(note, bar);
    still.lookUp(this.file || !keys.has("lesson") ? "" : this.page, keys);
    if (still.own && !this.#moved) still.showOwn(theme === "dark");
    else still.showSite(keys, theme === "dark");
    super.update();
    if (this.ready && theme !== this.#theme) this.say({ theme: this.#theme = theme });
    this.box.classList.toggle("dark", theme === "dark" && (!still.index || still.index.dark));
    setText(note, element.title || still.index?.title || "Highwater");
    note.style.display = still.shown || this.ready || this.failure ? "none" : "block";
    bar.style.display = !this.ready && !this.failure && still.position >= 0 &&
      still.entries.length > 1 ? "flex" : "none";
    this.buttons.forEach((button, i) => {
      setText(button, word(this.language, i ? "next" : "back"));
      button.disabled = !still.entries[still.position + 2 * i - 1];
      button.style.opacity = button.disabled ? "0.4" : "1";
    });
    const height = Number(element.getAttribute("size")?.split("x")[1]) || 460;
    // A figure that sticks across the whole page must leave room for the text.
    const covers = getComputedStyle(element).position === "sticky" &&
      element.offsetWidth > 0.8 * innerWidth;
    element.style.minHeight = this.failure ? ""
      : `${Math.min(Math.max(height + controlsHeight, this.#height), covers ? height : 900)}px`;
  }

  /** Moves to a neighbouring stop while the simulator is not running. */
  #step(/** @type {number} */ by) {
    this.keys.set("at", this.still.entries[this.still.position + by].stop[0]);
    this.#moved = true;
    this.update();
  }

  start() {
    super.start();
    this.#theme = this.theme;
    const keys = this.keys.with({ ui: "figure", theme: this.#theme });
    if (keys.has("lang")) keys.set("lang", this.language);
    const src = String(keys.on(this.page + this.fileQuery));
    const frame = this.frame = create("iframe", { src, inert: true });
    this.#greeted = false;
    frame.onload = () => setTimeout(() => {
      if (frame !== this.frame || this.#greeted || this.still.index) return;
      this.fail(word(this.language, "unknown-lesson", { lesson: keys.get("lesson") ?? "open" }));
    }, greetingTime);
    frame.title = this.element.title || this.still.shown?.alt || "Highwater";
    frame.allow = "fullscreen; clipboard-write";
    frame.style.cssText = "position:absolute;inset:0;width:100%;height:100%;max-width:none;" +
      "max-height:none;margin:0;border:0;opacity:0";
    this.element.append(frame);
    [this.#openedAt, this.#firstLink] = [keys.get("at") ?? "", ""];
  }

  /** It will resume from the same place. */
  stop() {
    super.stop();
    this.frame?.remove();
    this.frame = null;
    refresh();
  }

  /** Takes out what it added to the element. */
  dispose() {
    this.note.remove();
    this.bar.remove();
    this.element.style.minHeight = "";
  }

  /** @param {Message} message */
  say(message) {
    if (this.ready) this.#post(message);
  }

  /** @param {Message} message */
  #post(message) {
    this.frame?.contentWindow?.postMessage({ highwater: 1, ...message }, this.site.origin);
  }

  async #sendFile() {
    const { frame } = this;
    try {
      const file = await this.fetchFile();
      if (frame === this.frame) this.#post({ name: this.file?.pathname.slice(-80), file });
    } catch (error) {
      if (frame === this.frame) this.fail(/** @type {Error} */ (error).message);
    }
  }

  /** @param {string} stop */
  go(stop) { this.element.setAttribute("at", stop); }

  /** @param {Message} message */
  receive(message) {
    this.#greeted = true;
    if (message.fatal) return this.fail(message.text);
    if (message.type === "file") return this.#sendFile();
    if (message.type === "loading") return;
    if (message.type === "key") return this.#passKey(message);
    if (message.type === "ready" && this.frame) {
      this.ready = true;
      this.#stops = message.stops;
      this.frame.inert = false;
      this.frame.style.opacity = "1";
      if (this.bar.contains(document.activeElement)) this.frame.focus();
      const at = this.keys.get("at");
      if (at && at !== this.#openedAt) this.say({ do: `seek stop=${at}` });
    }
    if (message.type === "moment") this.#remember(message.link);
    if (message.type === "resize") this.#height = Math.max(message.height, this.#height);
    if (message.type !== "moment") this.update();
    if (message.type === "error" && message.stop) this.refuse(message.stop);
    else this.emit(message);
  }

  /** Keeps the place. The theme stays the attribute's or the page's. */
  #remember(/** @type {string} */ link) {
    const theme = this.keys.get("theme");
    this.keys = new Link(link).without("theme");
    this.#moved ||= String(this.keys) !== (this.#firstLink ||= String(this.keys));
    if (theme) this.keys.set("theme", theme);
  }

  /** Gives the page the keyboard back, with the key that the figure had no use for. */
  #passKey(/** @type {Message} */ { key, keyCode }) {
    if (!this.element.hasAttribute("tabindex")) this.element.tabIndex = -1;
    this.element.focus({ preventScroll: true });
    for (const type of ["keydown", "keyup"]) {
      this.element.dispatchEvent(new KeyboardEvent(type,
        { key, code: key, keyCode, which: keyCode, bubbles: true, cancelable: true }));
    }
  }

  /** @param {string} name of an attribute that was set */
  changed(name) {
    const wanted = keysOf(this.element);
    const value = wanted.get(name);
    this.#moved ||= name === "at" ? value !== this.keys.get(name)
      : !["size", "theme", "lang", "caption", "stops", "lines"].includes(name);
    if (name === "theme") {
      this.keys.set(name, value ?? "auto");
    } else if (name === "lang" && value) {
      this.keys.set(name, value);
      this.say({ lang: this.language });
    } else if (name === "at" && value && this.ready) {
      this.say({ moment: value });
    } else if (!["size", "caption", "stops", "lines"].includes(name)) {
      this.keys = wanted;
      if (name !== "at" || !value) {
        [this.failure, this.#stops] = ["", null];
        this.stop();
      }
    }
    this.update();
  }
}
