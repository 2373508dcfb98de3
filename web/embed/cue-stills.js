// The still under a cue's paragraph. It is whole without this script, which makes it follow the page's
// theme and play its motion when it is pressed. publish/article/cues_markup.go writes it.
import { create, reducedMotion, setAttributes, word } from "./basics.js";
import { Clip } from "./clip.js";
import { figureCuedBy, paragraphOf } from "./cues.js";
import { showTheme } from "./stills.js";
import { shapeStyles } from "./styles.js";
import { backdrop } from "./theme.js";

const ownSelector = `[data-highwater-still="own"]`;

const sheet = new CSSStyleSheet();
sheet.replaceSync(`${shapeStyles}
.live { position: absolute; }
.live:empty { display: none; }
.live[data-ground="light"] { background: #fff; }
.live[data-ground="dark"] { background: #1b1c1f; }
.covered::slotted(picture) { visibility: hidden; }
button { position: absolute; inset: 0; width: 100%; padding: 0; border: 0; border-radius: 12px; background: none;
  color: inherit; cursor: pointer; touch-action: manipulation; -webkit-tap-highlight-color: transparent; }
button::before, button::after { content: ""; position: absolute; box-sizing: border-box; forced-color-adjust: none; }
button::before { right: 0; bottom: 4px; width: 30px; height: 30px; border: 1.5px solid; border-radius: 50%; opacity: .45; }
button:hover::before { opacity: 1; }
button::after { right: 8px; bottom: 13px; width: 11px; height: 12px; background: currentColor;
  clip-path: polygon(0 0, 100% 50%, 0 100%); }
[data-state="playing"]::after { right: 10px; bottom: 14px; width: 10px; height: 10px; clip-path: none; }
[data-state="waiting"]::before { border-top-color: transparent; opacity: 1; }
@media (prefers-reduced-motion: no-preference) { [data-state="waiting"]::before { animation: turn 1s linear infinite; } }
@keyframes turn { to { rotate: 1turn; } }
@media print {
  button, .live { display: none; }
  ::slotted(picture) { visibility: visible !important; }
}`);

class CueStill {
  #button = create("button", { type: "button" });
  #slot = create("slot");
  #live = create("span", { className: "live" });
  /** @type {Clip | null} */ #clip = null;
  /** Counts the presses and stops, so that a later one ends what an earlier one has begun. */ #turn = 0;
  #mark;
  #picture;
  #image;

  /**
   * @param {HTMLElement} mark
   * @param {HTMLImageElement} image
   */
  constructor(mark, image) {
    this.#mark = mark;
    this.#image = image;
    this.#picture = /** @type {HTMLElement} */ (image.parentElement);
    if (!this.#picture.dataset.clip || mark.shadowRoot) return;
    const shadow = mark.attachShadow({ mode: "open" });
    shadow.adoptedStyleSheets = [sheet];
    shadow.append(this.#slot, this.#live, this.#button);
    this.#button.onclick = () => this.#button.dataset.state ? this.#stop() : this.play();
    this.#showState(null);
  }

  get #view() { return figureCuedBy(this.#mark)?.view; }

  get #sources() { return [...this.#picture.querySelectorAll("source")]; }

  followTheme() { showTheme(this.#sources, backdrop(this.#mark).dark); }

  /** Paper gets the light picture. A browser that does not wait for it prints the dark one inverted. */
  beforePrint() {
    const image = this.#image;
    const markDark = () => image.toggleAttribute("data-dark", !!image.currentSrc && image.currentSrc !== image.src);
    this.#stop();
    markDark();
    image.onload = markDark;
    image.loading = "eager";
    showTheme(this.#sources, false);
  }

  /** @param {"waiting" | "playing" | null} state */
  #showState(state) {
    const action = word(this.#view?.language ?? "en", state ? "stop-still" : "play-still");
    this.#slot.classList.toggle("covered", state === "playing");
    setAttributes(this.#button, { "data-state": state, "aria-label": `${action}: ${this.#image.alt}` });
  }

  #stop() {
    this.#turn++;
    this.#live.replaceChildren();
    this.#showState(null);
  }

  /** If the motion cannot be downloaded, the still stays, and the next press tries again. */
  async play() {
    const file = this.#picture.dataset.clip;
    if (!file) return;
    const turn = ++this.#turn, url = new URL(file, document.baseURI).href;
    this.#showState("waiting");
    const clip = this.#clip ??= await Clip.load(url);
    if (turn !== this.#turn) return;
    if (!clip) {
      this.#stop();
      this.#view?.warn(word(this.#view.language, "no-page", { page: url }));
      return;
    }
    this.#cover(clip);
    const began = performance.now();
    const draw = () => {
      if (turn !== this.#turn) return;
      if (clip.drawAt((performance.now() - began) / 1000)) requestAnimationFrame(draw);
      else this.#stop();
    };
    draw();
  }

  /** Lays the clip's start over the still. One that has no dark picture has a theme and a ground of its own. */
  #cover(/** @type {Clip} */ clip) {
    const { dark, ground } = backdrop(this.#mark);
    const forced = this.#sources.length ? null : this.#view?.theme ?? null;
    clip.rewind({ theme: forced ?? (dark ? "dark" : "light"), ground: forced ? null : ground });
    const { offsetLeft, offsetTop, offsetWidth, offsetHeight } = this.#image;
    Object.assign(this.#live.style, { left: `${offsetLeft}px`, top: `${offsetTop}px`, width: `${offsetWidth}px`,
      height: `${offsetHeight}px` });
    setAttributes(this.#live, { "data-ground": forced });
    this.#live.replaceChildren(clip.svg);
    this.#showState("playing");
  }
}

/** @type {WeakMap<Element, CueStill>} */
const known = new WeakMap();

/** @returns {CueStill[]} also those that the page has added since */
function allStills() {
  return [...document.querySelectorAll(ownSelector)].flatMap((mark) => {
    const image = mark.querySelector("img");
    if (image && mark instanceof HTMLElement && !known.has(mark)) known.set(mark, new CueStill(mark, image));
    return known.get(mark) ?? [];
  });
}

/**
 * A term that stands above a still is explained by that, and not by a figure that may be far away.
 * Tells whether it does. No still has a control or a move.
 * @param {HTMLElement} term
 * @param {Element} figure into which the term points
 */
export function playStillAround(term, figure) {
  if (/^(handle$|move:)/.test(term.dataset.object ?? "")) return false;
  let /** @type {Element | null} */ paragraph = paragraphOf(term);
  while (paragraph?.querySelector(`[data-highwater-still="shared"]`)) paragraph = paragraph.previousElementSibling;
  const mark = paragraph?.querySelector(ownSelector);
  if (!(mark instanceof HTMLElement) || !mark.getClientRects().length || figureCuedBy(mark) !== figure) return false;
  mark.scrollIntoView({ block: "nearest", behavior: reducedMotion.matches ? "instant" : "smooth" });
  if (!reducedMotion.matches) known.get(mark)?.play();
  return true;
}

let isPreparing = false;

/** Brings the stills up to date with the page before the next paint. */
export function prepareStills() {
  if (isPreparing) return;
  isPreparing = true;
  requestAnimationFrame(() => {
    isPreparing = false;
    for (const still of allStills()) still.followTheme();
  });
}

export function listenToStills() {
  addEventListener("beforeprint", () => allStills().forEach((still) => still.beforePrint()));
  addEventListener("afterprint", prepareStills);
}
