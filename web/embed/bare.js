// A figure that is only a picture, with controls that belong to the page. It plays its recording if
// it has one that fits, and otherwise the simulator. One that has stopped keeps its last picture.
import { create, reducedMotion, setAttributes, setText, word } from "./basics.js";
import { Controls } from "./controls.js";
import { exerciseOf, Task } from "./exercise.js";
import { fragmentOf, keysOf } from "./place.js";
import { Recorded } from "./recorded.js";
import { refresh } from "./schedule.js";
import { Simulated } from "./simulated.js";
import { Simulator } from "./simulator.js";
import { backdrop, channels } from "./theme.js";
import { View } from "./view.js";

/**
 * @typedef {import("./view.js").Message} Message
 * @typedef {import("./engine.js").Report} Report
 */

// The keys that mean nothing to the lesson's own page.
const figureKeys = ["ui", "scene", "from", "to", "show", "hide", "control", "theme", "motion"];

const lettersPerSecond = 22;

export class Bare extends View {
  /** @type {Recorded | Simulated | null} while it runs */ #engine = null;
  /** @type {Report | null} */ #status = null;
  /** It has had its one play, or the reader has taken over. */ #played = false;
  /** It left the viewport while playing. */ #interrupted = false;
  /** @type {(() => void)[]} what the reader asked before the engine was ready */ #pending = [];
  /** The command that set the parameter. */ #choice = "";
  /** The size and colours that the engine was last given, and those of the picture. */
  #look = { sent: "", drawn: "" };
  /** It shows something that its recording does not have. */ #edited = false;
  /** The stop at which it waits for an answer, until the reader acts. */ #hold = "";
  /** @type {string[]} the commands of the reader's moves in a task */ #moves = [];
  /** Why the reader's last value or move was refused. */ #refusal = "";
  /** The share of the simulator that has arrived; NaN while that is unknown. */ #loaded = NaN;

  /**
   * @param {HTMLElement} element
   * @param {ShadowRoot} shadow
   */
  constructor(element, shadow) {
    super(element, shadow);
    this.box.classList.add("bare");
    const { own } = this.still;
    if (own) Object.assign(own.style, { maxWidth: "100%", height: "auto" });
    this.controls = new Controls({
      toggle: () => this.#act(() => this.#status?.playing ? this.#pause() : this.#play(false)),
      scrub: (share) => this.#act(() => this.#scrub(share)),
      step: (by) => this.#step(by),
      // Before a scene's climax, another value would change little.
      choose: (line) => this.#act(() => this.#engine?.choose(this.#choice = line,
        this.keys.has("scene") || this.#status?.control?.handle?.form === "buttons")),
      aim: (line, stop, pressed) => this.#act(() => {
        this.#choice = line;
        this.#engine?.choose(line, true, { stop, play: pressed });
      }),
      approach: () => this.prepare(),
      turn: (by) => this.#turn(by),
      type: (text) => this.#type(text),
    });
    this.exercise = exerciseOf(element, {
      playOn: () => this.#playOn(),
      move: (line, accepted) => this.#simulate([line], () => {
        this.#moves.push(line);
        accepted();
      }),
      startAgain: () => {
        this.#pending = [];
        this.#simulate(this.#moves.map(() => "undo"), () => { this.#moves = []; });
      },
      reveal: () => element.scrollIntoView({ block: "nearest",
        behavior: this.#reduced ? "instant" : "smooth" }),
    });
    this.#hold = element.getAttribute("hold") ?? "";
    this.live = create("div", { className: "live", role: "img" });
    this.caption = create("p", { className: "caption" });
    this.probes = ["accent", "text"].map((name) =>
      create("i", { hidden: true }, `color:var(--highwater-${name},transparent)`));
    this.box.append(this.live, this.controls.overlay);
    shadow.append(this.controls.element, this.caption, ...this.probes);
    this.resizes = new ResizeObserver(refresh);
    for (const target of [element, own]) if (target) this.resizes.observe(target);
  }

  get #reduced() {
    const motion = this.keys.get("motion");
    return motion === "none" || motion !== "full" && reducedMotion.matches;
  }

  get stops() {
    const listed = this.#status?.stops.map((stop) => stop.id) ??
      this.element.getAttribute("stops")?.match(/[^\s,]+/g);
    if (listed) return listed;
    const all = this.still.entries.map((entry) => entry.stop[0]);
    const [from, to, at] = ["from", "to", "at"].map((key) => all.indexOf(this.keys.get(key) ?? ""));
    if (!all.length) return null;
    return from < 0 && to < 0 && at >= 0 ? all.slice(Math.max(at - 1, 0), at + 1)
      : all.slice(Math.max(from, 0), to < 0 ? undefined : to + 1);
  }

  /** The playhead, counted in stops. */
  get #position() {
    if (this.#status) return this.#status.position;
    const stops = this.stops;
    const at = stops?.indexOf(this.#hold || (this.keys.get("at") ?? "")) ?? -1;
    return at >= 0 ? at : (stops?.length ?? 2) - 1;
  }

  /** @returns {import("./engine.js").Look} */
  #wantedLook() {
    const { theme, element } = this;
    const { dark, ground } = backdrop(element);
    const [accent, text] = this.probes.map((probe) => channels(getComputedStyle(probe).color));
    const size = this.still.size ?? { width: this.box.clientWidth,
      height: Number(element.getAttribute("size")?.split("x")[1]) || 0 };
    return { ...size, theme, accent, text, ground: dark === (theme === "dark") ? ground : null };
  }

  /** The recording for the still that the browser has chosen, if there is one. */
  get #recording() {
    const { still, element } = this;
    if (this.#edited || !still.folder || !["light", "dark"].includes(this.theme)) return null;
    const takes = (element.getAttribute("recording") ?? "").matchAll(/([^\s,]+) (\d+)w/g);
    const name = [...takes].find(([, , width]) => Number(width) === still.size?.width)?.[1];
    return name ? new URL(name, still.folder) : null;
  }

  update() {
    const { still, theme } = this;
    const keys = new URLSearchParams(this.keys);
    keys.set("at", keys.get("at") ?? keys.get("to") ?? "");
    const listed = still.own && this.element.hasAttribute("stops");
    still.lookUp(this.file || listed || !keys.has("lesson") ? "" : this.page, keys);
    if (still.own) still.showOwn(theme === "dark");
    else still.showSite(keys, theme === "dark");
    super.update();
    const engine = this.#engine;
    if (engine instanceof Recorded && engine.options.url.href !== this.#recording?.href) this.stop();

    const look = this.#wantedLook();
    const wanted = JSON.stringify(look);
    if (this.#engine && look.width && this.#look.sent !== wanted) {
      this.#look.sent = wanted;
      this.#engine.setLook(look);
    }
    this.box.classList.toggle("drawn", this.#look.drawn === wanted);
    // A forced theme needs its own ground on a page of the other kind.
    const forced = backdrop(this.element).dark !== (theme === "dark");
    setAttributes(this.live, { "data-ground": forced ? theme : null });
    this.#layOut(look.height || this.#status?.height || 0);
    this.#showControls();
    if (this.ready) this.#followViewport();
  }

  /** Lays the picture over the author's still, or else gives the box the picture's height. */
  #layOut(/** @type {number} */ height) {
    const { own, site } = this.still;
    const { box, live } = this;
    const px = (/** @type {number} */ n) => `${n}px`;
    box.classList.toggle("sized", !own && height > 0);
    box.style.setProperty("--height", px(height));
    if (site) Object.assign(site.style, { maxHeight: height ? px(height) : "", objectFit: "contain" });
    if (!own) return;
    // Offsets, unlike client rectangles, ignore the scale of a slide.
    const [left, top, width] = [own.offsetLeft - box.offsetLeft, own.offsetTop, own.offsetWidth];
    for (const { style } of [live, this.controls.overlay]) {
      Object.assign(style, { left: px(own.offsetLeft), top: px(top), width: px(width),
        height: px(own.offsetHeight) });
    }
    Object.assign(this.controls.element.style, { marginLeft: px(left), maxWidth: px(width) });
  }

  /** The line under the picture for a stop, or null if the figure has no lines. */
  #lineOf(/** @type {string} */ stop) {
    if (!this.element.hasAttribute("lines")) return null;
    return this.element.getAttribute(`line-${stop}`) ??
      this.#status?.stops.find(({ id }) => id === stop)?.title ?? "";
  }

  #showControls() {
    const status = this.#status;
    const { language, still, element } = this;
    const position = this.#position;
    const stop = status?.stops[Math.floor(position)];
    const keys = new URLSearchParams(status?.link.slice(1) ?? this.keys);
    const at = stop?.id || (keys.get("at") ?? keys.get("to"));
    if (at && !keys.has("j")) keys.set("at", at);
    for (const key of figureKeys) keys.delete(key);
    const href = this.fileQuery === "?from=parent" ? "" : this.page + this.fileQuery + fragmentOf(keys);
    const atStill = !status || stop?.id === (element.getAttribute("hold") ?? status.still) &&
      !this.#choice && !status.own;
    const label = atStill && still.own?.alt || status?.caption.replace(/[`*]/g, "") ||
      still.shown?.alt || "Highwater";
    this.controls.show({ language, position, href, count: this.stops?.length ?? 0,
      name: element.title || still.own?.alt || status?.title || label, title: stop?.title ?? "",
      line: this.#lineOf(this.stops?.[Math.ceil(position)] ?? ""), playing: !!status?.playing,
      waiting: this.#pending.length > 0, failed: !!this.failure, endless: !!status?.endless,
      parameter: status?.control, isScene: this.keys.has("scene"),
      typed: element.hasAttribute("typed"), refusal: this.exercise instanceof Task ? "" : this.#refusal,
      loaded: this.#pending.length && this.#edited ? this.#loaded : null });
    this.exercise?.show(status, this.failure || this.#refusal, language);
    setAttributes(this.live, { "aria-label": label });
    setText(this.caption, element.getAttribute("caption") ?? "");
  }

  /** Plays once in view, and waits while out of it. */
  #followViewport() {
    if (this.exercise instanceof Task) return;
    const seen = this.visible && this.share > 0;
    const resumes = this.#interrupted;
    if (this.#status?.playing && !seen) {
      this.#interrupted = true;
      this.#pause();
    } else if (seen && this.inView && (resumes || !this.#played && !this.#reduced)) {
      [this.#played, this.#interrupted] = [true, false];
      this.#play(!resumes);
    }
  }

  /** Does what the reader asked, as soon as the engine can. */
  #act(/** @type {() => void} */ action) {
    if (this.failure) return;
    [this.#played, this.#interrupted] = [true, false];
    this.#hold = this.#refusal = "";
    if (this.ready) action();
    else this.#pending.push(action);
    refresh();
  }

  /**
   * Gives the reader's commands to the simulator, which takes over at the same moment.
   * @param {string[]} lines
   * @param {() => void} accepted
   */
  #simulate(lines, accepted = () => {}) {
    this.failure = ""; // a download that has failed gets another try
    this.#leaveRecording();
    this.#act(async () => {
      if (!(this.#engine instanceof Simulated)) return;
      this.#refusal = await this.#engine.attempt(lines);
      if (!this.#refusal) accepted();
      refresh();
    });
  }

  /** @param {string} text a value of the control */
  #type(text) {
    const line = `set ${this.element.getAttribute("typed")}=(${text.replace(/\s/g, " ")})`;
    this.#simulate(["pause", line], () => { this.#choice = line; });
  }

  /** The question is about the figure's own value, so the reader's is dropped. */
  #playOn() {
    if (this.#choice) this.stop();
    this.#choice = "";
    this.#act(() => {
      this.#seek(this.stops?.indexOf(this.element.getAttribute("hold") ?? "") ?? 0);
      this.#play(false);
    });
  }

  /** Plays to the next stop, or goes back to the previous one. */
  #turn(/** @type {number} */ by) {
    const stop = this.stops?.[(by > 0 ? Math.floor : Math.ceil)(this.#position) + by];
    if (stop) this.go(stop);
  }

  /** @param {number} share of the simulator that has arrived */
  progress(share) {
    this.#loaded = share;
    this.#showControls();
  }

  /** @param {boolean} fromStart */
  #play(fromStart) {
    const status = this.#status;
    if (!status || status.stops.length < 2 && !status.endless) return;
    status.playing = true;
    this.#engine?.play(fromStart);
  }

  #pause() {
    if (this.#status) this.#status.playing = false;
    this.#engine?.pause();
  }

  #scrub(/** @type {number} */ share) {
    const count = this.#status?.stops.length ?? 0;
    const position = share * (count - 1);
    const snaps = Math.abs(position - Math.round(position)) < 0.015 * count;
    this.#seek(snaps ? Math.round(position) : position);
  }

  #seek(/** @type {number} */ position) {
    if (!this.#status?.stops.length) return;
    this.#status.position = position; // the next key may come before the next report
    this.#engine?.seek(position);
  }

  #step(/** @type {number} */ by) {
    const target = () => Math.min(Math.max((by > 0 ? Math.floor : Math.ceil)(this.#position) + by, 0),
      (this.stops?.length ?? 2) - 1);
    if (target() === this.#position) return false;
    this.#act(() => this.#seek(target()));
    return true;
  }

  /** The next stop is played, so that the reader sees how it comes about; any other is opened. */
  go(/** @type {string} */ stop) {
    this.#act(() => {
      const index = this.stops?.indexOf(stop) ?? -1;
      if (index < 0) this.refuse(stop);
      else if (index === this.#position + 1 && !this.#status?.playing) this.#engine?.next();
      else this.#seek(index);
    });
  }

  /** @param {Message} message */
  say(message) {
    if (message.lang) this.element.setAttribute("lang", message.lang);
    if (message.theme) this.element.setAttribute("theme", message.theme);
    if (message.do) {
      this.#leaveRecording();
      this.#act(() => this.#engine instanceof Simulated && this.#engine.run(message.do));
    }
    if (message.moment) this.go(message.moment);
  }

  #leaveRecording() {
    this.#edited = true;
    if (this.#engine instanceof Recorded) this.stop();
  }

  /** Whether the element still has the attributes that were recorded. */
  #covers(/** @type {Record<string, string>} */ attributes) {
    const same = Object.entries(attributes).every(([name, value]) =>
      (this.element.getAttribute(name) ?? "") === value || name === "at" && this.#played);
    if (!same) this.#leaveRecording();
    return same;
  }

  async prepare() {
    if (this.#engine instanceof Recorded) await this.#engine.prepare();
  }

  start() {
    super.start();
    const { language, site } = this;
    const look = this.#wantedLook();
    const resume = this.#status && { choice: this.#choice, moves: this.#moves, report: this.#status };
    const url = this.#recording;
    this.#look.sent = JSON.stringify(look);
    if (url) {
      this.#engine = new Recorded(this, { url, look, resume, language, reduced: () => this.#reduced,
        readingTime: (stop) => (this.#lineOf(stop)?.length ?? 0) / lettersPerSecond,
        covers: (attributes) => this.#covers(attributes) });
      return;
    }
    const keys = new URLSearchParams(this.keys);
    keys.set("lang", language);
    keys.set("theme", look.theme);
    const simulator = Simulator.of(site, word(language, "no-page", { page: `${site}picture.html` }));
    this.#engine = new Simulated(this, { simulator, look, resume, link: fragmentOf(keys),
      file: this.#lessonFile(), reduced: reducedMotion.matches });
  }

  /** The site fetches a file from its own origin, and the page any other. */
  async #lessonFile() {
    const src = this.file?.href;
    return { src, blob: this.fileQuery === "?from=parent" ? await this.fetchFile() : undefined };
  }

  stop() {
    super.stop();
    this.#engine?.close();
    this.#engine = null;
    if (this.#status?.playing) [this.#status.playing, this.#interrupted] = [false, true];
    refresh();
  }

  close() {
    super.close();
    this.live.replaceChildren();
    this.#look.drawn = "";
    this.#pending = [];
  }

  dispose() { this.resizes.disconnect(); }

  /**
   * @param {string} text why a value cannot be shown
   * @param {string} line the command of the value that stays
   */
  refuseChoice(text, line) {
    this.#choice &&= line;
    this.warn(text);
  }

  /** @param {Report} status */
  report(status) {
    const held = status.stops.findIndex(({ id }) => id === this.#hold);
    if (this.#hold && held >= 0 && (status.playing ? status.position >= held : status.position > held)) {
      this.#engine?.seek(held);
      return;
    }
    const before = this.#status;
    const first = !this.ready;
    const settled = first || !status.playing || this.#look.drawn !== this.#look.sent;
    const { lesson, stop, step, caption, link, own = false } = status;
    this.#status = status;
    this.#look.drawn = this.#look.sent;
    this.ready = true;
    if (first && this.#engine) this.live.replaceChildren(this.#engine.svg);
    if (settled) refresh();
    this.#showControls();
    if (first) this.emit({ type: "ready", stops: this.stops });
    if (first || before?.link !== link || before?.stop !== stop) {
      this.emit({ type: "moment", lesson, stop, step, caption, link, own });
    }
    while (this.ready && this.#pending.length) this.#pending.shift()?.();
  }

  /** @param {string} name of an attribute that was set */
  changed(name) {
    const keys = keysOf(this.element);
    const at = keys.get("at") ?? "";
    const ranged = keys.has("from") || keys.has("to") || this.stops?.includes(at);
    if (name === "at" && at && ranged && !this.failure) {
      this.go(at);
    } else if (name === "theme") {
      this.keys.set(name, keys.get(name) ?? "auto");
    } else if (!["size", "caption", "stops", "lines"].includes(name)) {
      this.close();
      [this.keys, this.#status, this.#played, this.#interrupted] = [keys, null, false, false];
      this.failure = this.#choice = this.#hold = "";
      this.#moves = [];
      this.#edited = true;
    }
    this.update();
  }
}
