// The controls of a bare figure. Under the picture are its line, and a row with play, the bar of
// time and the menu, and the panel "Try it yourself". Its moves and the control of its parameter lie
// over it.
import { showTaught } from "../js/taught.js";
import { create, keepKeysFromSlides, placeAt, setAttributes, setText, word } from "./basics.js";
import { copyItem, Menu } from "./menu.js";
import { Moves } from "./moves.js";
import { Slider } from "./slider.js";
import { Stepping } from "./stepping.js";
import { TryPanel } from "./try-panel.js";
import { ownRowQuery } from "./try-styles.js";
import { ValueControl } from "./value.js";
import { Waiting } from "./waiting.js";

/**
 * @typedef {object} TimeActions
 * @property {() => void} toggle
 * @property {(share: number) => void} scrub to a share of the range
 * @property {(by: number) => boolean} step by stops; false if there is none in that direction
 * @property {() => void} toggleSteps
 * @property {() => void} takeBack goes to the last decision or the reader's value, or starts a machine again
 * @property {(move: import("./engine.js").Move) => void} move
 * @property {() => void} goToFirstMove
 * @property {() => void} leave the reader follows the link to the lesson
 * @property {() => void} approach the reader may be about to choose
 * @property {() => SVGElement | null} picture
 * @typedef {object} State
 * @property {string} language
 * @property {string} name of the figure
 * @property {number} count of stops; 0 while unknown
 * @property {number} position in stops
 * @property {string} title of the last stop reached
 * @property {string[] | null} steps their headlines, if the figure shows steps
 * @property {number} shownStep the one to which the last press leads
 * @property {string | null} line null if the figure has no such row
 * @property {boolean} pointsToQuestion the line says that one waits below
 * @property {boolean} offersSteps they can be opened or closed
 * @property {boolean} isBranch they are those of a "What if"
 * @property {import("./try-panel.js").TryState} trying
 * @property {boolean} isNarrow the figure has no more room than on a phone, however wide the window is
 * @property {boolean} hasMovesAhead which the picture does not offer yet
 * @property {boolean} playing
 * @property {boolean} waiting to do what the reader asked
 * @property {boolean} failed
 * @property {boolean} endless its clock runs, so it has no range
 * @property {string | null} takeBack the key of that button's text; empty while it has no use, and
 *   null if the figure has no such button
 * @property {boolean} urgesTakeBack that button is the way on
 * @property {string | null} replacedValue the reader's own, which that button brings back after a cue
 * @property {string} href the lesson; empty if it has no page
 * @property {import("./menu.js").Item[]} items of the menu, besides that link
 * @property {import("./engine.js").Move[]} moves
 * @property {import("./engine.js").Parameter | undefined} parameter
 * @property {import("./engine.js").Game | undefined} game of a machine with cards
 * @property {import("./engine.js").Box | undefined} timeBar where its picture has one
 * @property {string} tour the address that plays the reader's moves, or empty
 * @property {boolean} typed the parameter takes a typed value
 * @property {string} refusal of that value, or of a move
 * @property {number | null} loaded the share of the simulator, while the reader waits for it
 * @property {boolean} awaitsRecording a part of that is on its way
 */

/** For how long a button tells what it has done, in milliseconds. */
const noticeTime = 3000;

/** Here the row has no room for the link to the section that teaches an accident. */
const narrow = matchMedia("(max-width: 639px)");

const hasOwnTryRow = matchMedia(ownRowQuery);

export class Controls {
  #line = create("p", { className: "line" });
  /** It keeps the place of a scene's moves in the order of Tab. */
  #ahead = create("button", { type: "button", className: "ahead" });
  #play = create("button", { type: "button", className: "play" });
  #takeBack = create("button", { type: "button", className: "back" });
  #share = create("button", { type: "button", className: "share" });
  /** The key of its text while it tells what it has done. */ #shareKey = "";
  #taught = create("a", { className: "taught", hidden: true });
  #row = create("div", { className: "row" });
  /** It holds play and the slider over a bar that the picture draws. */
  #timeBar = create("div", { className: "time" });
  #menu;
  #stepping;
  #try;
  #tryRow = create("div", { className: "try-row" });
  #refusal = create("p", { className: "refusal", role: "alert" });
  #announced = create("p", { className: "announced", role: "status" });
  element = create("div", { className: "controls", role: "group" });
  /** It covers the picture. */ overlay = create("div", { className: "overlay" });

  #waiting = new Waiting([this.element, this.overlay]);

  /** @param {TimeActions & import("./value.js").ValueActions & import("./try-panel.js").TryActions} actions */
  constructor(actions) {
    this.#menu = new Menu(actions.leave);
    this.#stepping = new Stepping(actions);
    this.#try = new TryPanel(actions);
    this.timeline = new Slider(actions.scrub, actions.step);
    this.moves = new Moves(actions.move, actions.picture);
    this.overlay.append(this.#ahead, this.moves.element, this.#timeBar, this.moves.later.element);
    this.value = new ValueControl(actions, this.overlay);
    this.overlay.append(this.#waiting.element);
    this.#ahead.onfocus = this.#ahead.onclick = actions.goToFirstMove;
    this.#taught.onclick = actions.leave;
    this.#play.onclick = actions.toggle;
    this.#takeBack.onclick = () => this.#takeBack.ariaDisabled || actions.takeBack();
    for (const type of ["pointerenter", "focusin"]) {
      this.element.addEventListener(type, actions.approach);
      this.overlay.addEventListener(type, actions.approach);
    }
    const row = this.#row;
    this.element.part.add("controls");
    row.part.add("row");
    this.#tryRow.part.add("try-row");
    this.#line.part.add("line");
    const { previous, next, counter, list, opener } = this.#stepping;
    row.append(this.#play, previous, next, this.timeline.element, counter, this.#share,
      this.#takeBack, opener, this.#menu.element);
    keepKeysFromSlides(row);
    keepKeysFromSlides(this.#tryRow);
    keepKeysFromSlides(this.#try.element);
    keepKeysFromSlides(this.#timeBar);
    this.element.append(this.#line, this.value.row, row, this.#tryRow, this.#try.element, list,
      this.#refusal, this.#announced);
  }

  /** @param {string} text the result of the reader's action, for a screen reader */
  announce(text) { this.#announced.replaceChildren(create("span", { textContent: text })); }

  /** The press that is being handled cannot be answered yet. */
  notePressWaits() { this.#waiting.holdPress(); }

  /** @param {boolean} areOpen */
  focusSteps(areOpen) {
    const { next, opener } = this.#stepping;
    (areOpen && !next.hidden ? next : opener).focus({ preventScroll: true });
  }

  get panel() { return this.#try; }

  /** @param {State} state */
  #placeTry({ isNarrow }) {
    const { opener } = this.#try;
    const isApart = isNarrow || hasOwnTryRow.matches || opener.hidden; // a hidden one would still part its neighbours
    if (opener.parentNode === (isApart ? this.#tryRow : this.#row)) return;
    if (isApart) this.#tryRow.append(opener);
    else this.#menu.element.before(opener);
  }

  /** @param {State} state */
  show(state) {
    const { language, failed } = state;
    setAttributes(this.element, { lang: language, "aria-label": state.name });
    setAttributes(this.overlay, { lang: language });
    this.#line.hidden = state.line === null;
    setText(this.#line, state.line ?? "");
    setAttributes(this.#line,
      { "data-pointer": state.line && state.pointsToQuestion ? word(language, "question-below") : null });
    const isInPanel = state.trying.isOpen && state.trying.isOffered;
    setText(this.#refusal, isInPanel ? "" : state.refusal.replaceAll("`", ""));
    this.#showTime(state);
    this.#stepping.show(state);
    this.#try.show(state);
    this.#placeTry(state);
    this.#row.classList.toggle("stepped", !!state.steps);
    this.#row.classList.toggle("game", !!state.game);
    if (state.game?.level) this.#placeTaught();
    showTaught(this.#taught, state.game?.level?.scene, language);
    this.#showShare(state);
    this.#showTakeBack(state);
    this.moves.show(failed ? [] : state.moves, state.timeBar);
    this.#waiting.show(state);
    this.value.show(failed ? undefined : state.parameter, state);
    this.#showAhead(state);
    const typing = { key: "type-value", choose: () => this.value.startTyping() };
    this.#menu.show(language, failed ? "" : state.href,
      [...this.value.takesTyping ? [typing] : [], ...state.items]);
  }

  #placeTaught() {
    if (narrow.matches) this.#menu.hold(this.#taught);
    else if (this.#taught.parentNode !== this.#row) this.#share.before(this.#taught);
  }

  /** @param {State} state */
  #showAhead({ language, hasMovesAhead, failed }) {
    const hasFocus = () => this.#ahead.matches(":focus");
    const move = hasFocus() && this.overlay.querySelector(".moves button");
    if (move instanceof HTMLElement) move.focus();
    this.#ahead.hidden = (failed || !hasMovesAhead) && !hasFocus();
    setAttributes(this.#ahead, { "aria-label": word(language, "first-move") });
  }

  /** @param {State} state */
  #showTime({ language, count, position, failed, endless, playing, waiting, title, game, timeBar,
    steps }) {
    const holder = timeBar ? this.#timeBar : this.#row;
    if (this.#play.parentNode !== holder) {
      holder.prepend(this.#play);
      (timeBar ? this.#play : this.#stepping.next).after(this.timeline.element);
    }
    if (timeBar) placeAt(this.#timeBar, timeBar);
    const isStill = failed || count === 1 && !endless;
    this.#play.hidden = isStill || !!steps;
    this.timeline.element.hidden = isStill || endless && !timeBar;
    setAttributes(this.#play, { "aria-label": word(language, playing ? "pause" : "play"),
      "data-state": waiting ? "waiting" : playing ? "playing" : null });
    if (game) {
      this.timeline.show(game.second, game.seconds + 1, word(language, "timeline"), game.time);
      return;
    }
    const place = steps ? `${word(language, "step-of", { n: Math.floor(position), of: count - 1 })}.`
      : word(language, "stop-of", { n: Math.floor(position) + 1, of: count });
    this.timeline.mark(position, count);
    this.timeline.show(position, count, word(language, "timeline"),
      count ? `${place} ${title}`.trim() : null);
  }

  /** @param {State} state */
  #showShare({ language, tour, failed, game }) {
    const label = (/** @type {string} */ key) => {
      this.#shareKey = key;
      setText(this.#share, word(language, key || "share"));
    };
    label(this.#shareKey);
    this.#share.hidden = failed || !tour || !!game?.level;
    this.#share.onclick = async () => {
      label(await copyItem(() => tour).choose() || "");
      this.announce(word(language, this.#shareKey));
      setTimeout(label, noticeTime, "");
    };
  }

  /**
   * The button keeps its room and the focus while it has no use.
   * @param {State} state
   */
  #showTakeBack({ language, takeBack, urgesTakeBack, replacedValue, failed, game }) {
    this.#takeBack.hidden = failed || takeBack === null || !!game?.level; // a dial begins again
    setAttributes(this.#takeBack, { "aria-disabled": takeBack ? null : "true" });
    this.#takeBack.classList.toggle("urged", urgesTakeBack);
    this.#takeBack.classList.toggle("own", replacedValue !== null);
    setText(this.#takeBack, word(language, takeBack || "take-back", { value: replacedValue ?? "" }));
  }
}
