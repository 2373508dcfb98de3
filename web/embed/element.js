// <highwater-figure> shows a lesson in an article; see docs/reference/figures.md. The site builder
// joins the modules of this directory into embed.js.
import { focusOnPress } from "../js/press-focus.js";
import { listenToAsides } from "./aside.js";
import { Bare } from "./bare.js";
import { setAttributes, tagName } from "./basics.js";
import { listenToStills, prepareStills } from "./cue-stills.js";
import { migrateElement } from "./migrate.js";
import { keyAttributes, keysOf } from "./place.js";
import { listenToFrames, Player } from "./player.js";
import { listenToProse } from "./prose.js";
import { listenToReader } from "./reader.js";
import { followReader, listenToReading } from "./reading.js";
import { enrol, refresh, views, withdraw } from "./schedule.js";
import { followNewAddress, followSharedGame } from "./shared-game.js";
import { cuedStyle, litStyle, styles } from "./styles.js";
import { listenToTerms, prepareTerms } from "./terms.js";
import { watchMutations, watchPage } from "./theme.js";
import { returnToFigure } from "./way-back.js";

const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);

/**
 * @param {string} name
 * @param {string} standIn
 * @param {string} style
 */
function lightingRules(name, standIn, style) {
  const [own, other] = [name, standIn].map((word) => `[data-names~="${CSS.escape(word)}"]`);
  return `.live ${own} { ${style} }${standIn && ` .live:not(:has(${own})) ${other} { ${style} }`}`;
}

export class Figure extends HTMLElement {
  static observedAttributes = [...keyAttributes, "set", "link", "src", "size", "caption", "stops",
    "lines", "site"];

  /** @type {Bare | Player | null} */
  view = null;
  #lighting = new CSSStyleSheet();
  #cueLighting = new CSSStyleSheet();
  #shadow = this.attachShadow({ mode: "open" });

  constructor() {
    super();
    this.#shadow.adoptedStyleSheets = [sheet, this.#cueLighting, this.#lighting];
    focusOnPress(this.#shadow);
  }

  get ready() { return this.view?.ready ?? false; }

  get frame() { return this.view instanceof Player ? this.view.frame : null; }

  /** @param {import("./view.js").Message} message a command; see docs/reference/figures.md */
  say(message) { this.view?.say(message); }

  /**
   * @param {string} name of the parts of its picture to light; empty for none
   * @param {string} [standIn] names those to light while the picture has none of these
   */
  light(name, standIn = "") { this.#lighting.replaceSync(name && lightingRules(name, standIn, litStyle)); }

  /** @param {string[]} names of the parts that the paragraph that is being read speaks of */
  lightSoftly(names) {
    this.#cueLighting.replaceSync(names.map((name) => lightingRules(name, "", cuedStyle)).join(""));
  }

  get #kind() { return keysOf(this).get("ui") === "bare" ? Bare : Player; }

  connectedCallback() {
    migrateElement(this);
    for (const br of this.querySelectorAll("br")) br.remove(); // added by WordPress
    if (!(this.view instanceof this.#kind)) {
      this.view?.dispose();
      this.view = new this.#kind(this, this.#shadow);
    }
    setAttributes(this, { "data-form": this.view instanceof Bare ? "bare" : "player" });
    this.view.update();
    enrol(this.view);
    watchMutations(true);
  }

  disconnectedCallback() {
    if (!this.view) return;
    withdraw(this.view);
    watchMutations(views.size > 0);
    this.view.close();
  }

  /**
   * @param {string} name
   * @param {string | null} before
   * @param {string | null} now
   */
  attributeChangedCallback(name, before, now) {
    // The reader may have left the stop that `at` still names.
    if (!this.view || before === now && name !== "at") return;
    if (this.view instanceof this.#kind) {
      this.view.changed(name);
      refresh();
    } else if (this.isConnected) {
      this.disconnectedCallback();
      this.connectedCallback();
    }
  }
}

/** Not every browser gives a pressed button the focus, so the key counts anywhere in the page. */
function closeOnEscape(/** @type {KeyboardEvent} */ event) {
  if (event.key !== "Escape") return;
  const closed = [...views.values()].some((view) => view instanceof Bare && view.share > 0 && view.escape());
  if (closed) event.stopPropagation(); // a slide deck has its own use for it
}

function define() {
  if (customElements.get(tagName)) return; // every snippet includes this script
  listenToAsides();
  listenToFrames();
  listenToProse();
  listenToReader();
  listenToReading();
  listenToStills();
  listenToTerms();
  watchPage(() => {
    refresh();
    followReader();
    prepareStills();
    prepareTerms();
    followSharedGame();
  });
  customElements.define(tagName, Figure);
  prepareStills();
  prepareTerms();
  followReader();
  followSharedGame();
  returnToFigure();
  addEventListener("hashchange", followNewAddress);
  document.documentElement.addEventListener("keydown", closeOnEscape);
  addEventListener("beforeprint", () => views.forEach((view) => view.beforePrint()));
  // A hidden page gets no animation frames, so refresh would come too late.
  document.addEventListener("visibilitychange", () => views.forEach((view) => view.update()));
  addEventListener("online", () => {
    for (const view of views.values()) view.recover();
    refresh();
  });
}

if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", define);
else define();
