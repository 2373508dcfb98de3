// A figure that is only a picture, with controls that belong to the page. It plays its recording if
// it has one that fits, and otherwise the simulator. One that has stopped keeps its last picture.
import { Announcer } from "./announcer.js";
import { create, reducedMotion, setAttributes, setText, word } from "./basics.js";
import { savesData } from "./connection.js";
import { Controls } from "./controls.js";
import { exerciseOf, Task } from "./exercise.js";
import { colourProbes, layOut, lookOf } from "./look.js";
import { copyItem, sourceItem } from "./menu.js";
import { fragmentOf, keysOf, lessonFragment } from "./place.js";
import { Recorded } from "./recorded.js";
import { refresh } from "./schedule.js";
import { Simulated } from "./simulated.js";
import { Simulator } from "./simulator.js";
import { Standby } from "./standby.js";
import { backdrop } from "./theme.js";
import { View } from "./view.js";

/**
 * @typedef {import("./view.js").Message} Message
 * @typedef {import("./engine.js").Report} Report
 */

const lettersPerSecond = 22;

export class Bare extends View {
  /** @type {Recorded | Simulated | null} while it runs */ #engine = null;
  /** @type {Report | null} */ #status = null;
  /** It has had its one play, or the reader has taken over. */ #played = false;
  /** The reader has used it. */ #touched = false;
  /** It left the viewport while playing. */ #interrupted = false;
  /** Its last play was to pause at the next decision. */ #waits = true;
  /** The reader has asked for what only the simulator can show. */ #asked = false;
  #standby = new Standby((listener) => this.#openSimulated(listener, null), refresh);
  #announcer = new Announcer((text) => this.controls.announce(text));
  /** It has started the simulator's download, which is tried only once unasked. */ #preloaded = false;
  /** It has asked for the takes of its presses. */ #prefetched = false;
  /** The heading that it stands under. */ #heading = "";
  /** The command of the author's own value. */ #usualChoice = "";
  /** @type {(() => void)[]} what the reader asked before the engine was ready */ #pending = [];
  /** The command that set the parameter. */ #choice = "";
  /** The handle has been dragged in the simulator, which therefore knows that command. */ #slid = false;
  /** The size and colours that the engine was last given, and those of the picture. */
  #look = { sent: "", drawn: "" };
  /** It shows something that its recording does not have. */ #edited = false;
  /** The stop at which it waits for an answer, until the reader acts. */ #hold = "";
  /** @type {string[]} the commands of the reader's moves in a task */ #moves = [];
  /** Why the reader's last value or move was refused. */ #refusal = "";
  /** The share of the simulator that has arrived; 0 while that is unknown. */ #loaded = 0;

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
      toggle: () => this.#act(() => this.#toggle()),
      scrub: (share) => this.#act(() => this.#scrub(share)),
      step: (by) => this.#step(by),
      takeBack: () => this.#takeBack(),
      move: (move) => this.#move(move),
      picture: () => this.#engine?.svg ?? null,
      choose: (line) => this.#act(() => this.#engine?.choose(this.#choice = line, this.#showsOutcome)),
      slide: (share) => this.#slide(share),
      aim: (line, stop, pressed) => this.#act(() => {
        this.#choice = line;
        this.#engine?.choose(line, true, { stop, play: pressed });
      }),
      approach: () => this.prepare(),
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
    this.probes = colourProbes();
    this.box.append(this.live, this.controls.overlay);
    shadow.append(this.controls.element, this.caption, ...this.probes);
    this.resizes = new ResizeObserver(refresh);
    for (const target of [element, own]) if (target) this.resizes.observe(target);
  }

  get #reduced() {
    const motion = this.keys.get("motion");
    return motion === "none" || motion !== "full" && reducedMotion.matches;
  }

  get #isMachine() { return this.element.hasAttribute("machine") || !!this.#status?.offer?.machine; }

  /** Before a scene's climax, another value would change little. */
  get #showsOutcome() {
    return this.keys.has("scene") || this.#status?.control?.handle?.form === "buttons";
  }

  /** Its handle has values that the recording lacks. */
  get #hasMoreValues() {
    const handle = this.#status?.control?.handle;
    return this.element.hasAttribute("typed") && !!handle && !handle.form;
  }

  /** The index of the last decision that has been passed, or -1. */
  get #lastDecision() {
    return this.#status?.stops.findLastIndex(({ waits }, i) => waits && i < this.#position) ?? -1;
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
    const listed = still.own && (this.element.hasAttribute("stops") || this.#isMachine);
    still.lookUp(this.file || listed || !keys.has("lesson") ? "" : this.page, keys);
    if (still.own) still.showOwn(theme === "dark");
    else still.showSite(keys, theme === "dark");
    super.update();
    const engine = this.#engine;
    if (engine instanceof Recorded && engine.options.url.href !== this.#recording?.href) this.stop();

    const look = lookOf(this, this.probes);
    const wanted = JSON.stringify(look);
    if (this.#engine && look.width && this.#look.sent !== wanted) {
      this.#look.sent = wanted;
      this.#engine.setLook(look);
    }
    this.box.classList.toggle("drawn", this.#look.drawn === wanted);
    // A forced theme needs its own ground on a page of the other kind.
    const forced = backdrop(this.element).dark !== (theme === "dark");
    setAttributes(this.live, { "data-ground": forced ? theme : null });
    layOut(this, look.height || this.#status?.height || 0,
      { layers: [this.live, this.controls.overlay], under: this.controls.element });
    this.#showControls();
    if (this.ready) this.#fetchAhead();
    if (this.ready) this.#followViewport();
  }

  /**
   * Fetches what the reader's hand will need. A press plays another take at once. A machine's
   * recording only stands in for the simulator, and a handle uses that if the page has it.
   */
  #fetchAhead() {
    if (!(this.#engine instanceof Recorded)) return;
    const control = this.#status?.control;
    if (this.share > 0 && !this.#prefetched && (control?.byMoves || control?.handle?.form)) {
      this.#prefetched = true;
      this.prepare();
    }
    const isWanted = this.#isMachine || this.element.closest("[data-highwater-preload]");
    if (isWanted && !this.#preloaded && !savesData()) {
      this.#preloaded = true;
      this.#simulator.keep();
    }
    const needed = this.#isMachine || this.#hasMoreValues && this.share > 0;
    if (needed && Simulator.running(this.site)) this.#standby.start();
    if (this.#isMachine && this.#standby.ready) {
      this.#played &&= this.#touched; // the end of the recording is no pause
      this.#leaveRecording();
    }
  }

  /** The line under the picture for a stop, or null if the figure has no lines. */
  #lineOf(/** @type {string} */ stop) {
    if (this.#isMachine) return this.#status?.offer?.machine?.line ?? "";
    if (!this.element.hasAttribute("lines")) return null;
    return this.element.getAttribute(`line-${stop}`) ??
      this.#status?.stops.find(({ id }) => id === stop)?.title ?? "";
  }

  get #line() { return this.#lineOf(this.stops?.[Math.ceil(this.#position)] ?? ""); }

  /** The lesson's page at the figure's moment, if it has one. */
  get #href() {
    if (this.fileQuery === "?from=parent") return "";
    const keys = new URLSearchParams(this.#status?.link.slice(1) ?? this.keys);
    const stop = this.#status?.stops[Math.floor(this.#position)];
    return this.page + this.fileQuery + lessonFragment(keys, stop?.id ?? "");
  }

  get #menuItems() {
    const lacksValues = this.#hasMoreValues && this.#engine instanceof Recorded && !this.#standby.started;
    return [
      lacksValues && { key: "all-values", choose: () => this.#simulate([]) },
      this.#isMachine && this.#href && copyItem(() => this.#href),
      sourceItem(this.element),
    ].filter((item) => !!item);
  }

  get #takeBackKey() {
    if (this.#isMachine) return "start-again";
    if (!this.#status?.stops.some(({ waits }) => waits)) return null;
    if (this.#lastDecision < 0) return "";
    return this.#touched ? "take-back" : "try-it";
  }

  #showControls() {
    const status = this.#status;
    const { language, still, element } = this;
    const position = this.#position;
    const stop = status?.stops[Math.floor(position)];
    const atStill = !status || stop?.id === (element.getAttribute("hold") ?? status.still) &&
      !this.#choice && !status.own;
    const label = status?.offer?.machine?.state || atStill && still.own?.alt ||
      status?.caption.replace(/[`*]/g, "") || still.shown?.alt || "Highwater";
    this.controls.element.classList.toggle("machine", this.#isMachine);
    this.controls.show({ language, position, href: this.#href, count: this.stops?.length ?? 0,
      name: element.title || this.#heading || status?.title || label, title: stop?.title ?? "",
      line: this.#line, playing: !!status?.playing, waiting: this.#pending.length > 0,
      failed: !!this.failure, endless: !!status?.endless || this.#isMachine,
      takeBack: this.#takeBackKey, items: this.#menuItems, moves: status?.offer?.moves ?? [],
      parameter: status?.control, typed: element.hasAttribute("typed"),
      refusal: this.exercise instanceof Task ? "" : this.#refusal,
      loaded: this.#pending.length && this.#edited && this.#loaded < 1 ? this.#loaded : null });
    this.exercise?.show(status, this.failure || this.#refusal, language);
    setAttributes(this.live, { "aria-label": label });
    setText(this.caption, element.getAttribute("caption") ?? "");
  }

  /** Plays up to its decision once in view, and waits while out of it. */
  #followViewport() {
    if (this.exercise instanceof Task) return;
    const seen = this.visible && this.share > 0 && !document.hidden;
    const resumes = this.#interrupted;
    if (this.#status?.playing && !seen) {
      this.#interrupted = true;
      this.#pause();
    } else if (seen && this.inView && (resumes || !this.#played && !this.#reduced)) {
      [this.#played, this.#interrupted] = [true, false];
      this.#play({ fromStart: !resumes, waits: !resumes || this.#waits });
    }
  }

  /** Does what the reader asked, as soon as the engine can. */
  #act(/** @type {() => void} */ action) {
    if (this.failure) return;
    [this.#played, this.#interrupted] = [true, false];
    this.#touched = true;
    this.#hold = this.#refusal = "";
    this.#announcer.acted();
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
    this.#askSimulator();
    this.#act(async () => {
      if (!(this.#engine instanceof Simulated)) return;
      this.#refusal = await this.#engine.attempt(lines);
      if (!this.#refusal) accepted();
      refresh();
    });
  }

  #askSimulator() {
    this.failure = ""; // a download that has failed gets another try
    this.#asked = !this.ready || this.#engine instanceof Recorded;
    this.#leaveRecording();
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
    this.#slid = false;
    this.#act(() => {
      this.#seek(this.stops?.indexOf(this.element.getAttribute("hold") ?? "") ?? 0);
      this.#play({});
    });
  }

  /** The play button goes through the decisions, and makes the usual choice where a move would. */
  #toggle() {
    const status = this.#status;
    const stop = status?.stops[status.position];
    if (status?.playing) {
      this.#pause();
    } else if (stop?.waits && status?.offer?.moves?.some((move) => move.choice) &&
        status.control?.choice !== this.#usualChoice) {
      this.#waits = false;
      this.#engine?.choose(this.#choice = this.#usualChoice, true, { stop: stop.id, play: true });
    } else {
      this.#play({});
    }
  }

  /** @param {import("./engine.js").Move} move */
  #move(move) {
    if (this.#isMachine) this.#askSimulator();
    // A question about what follows still gets its turn.
    const keepsHold = (this.stops?.indexOf(this.#hold) ?? -1) > this.#position &&
      (move.choice ?? this.#usualChoice) === this.#usualChoice;
    const hold = keepsHold ? this.#hold : "";
    this.#act(() => {
      this.#hold = hold;
      this.#waits = true;
      this.#choice = move.choice ?? this.#choice;
      this.#engine?.move(move);
    });
  }

  #takeBack() {
    if (!this.#isMachine) {
      this.#act(() => this.#seek(Math.max(this.#lastDecision, 0)));
    } else if (this.#engine instanceof Recorded) {
      this.#act(() => this.#reduced ? this.#seek(0) : this.#play({ fromStart: true }));
    } else {
      this.#simulate(["begin", this.#reduced ? "pause" : "play"]);
    }
  }

  /**
   * Tells whether the handle can follow to any share of its axis.
   * @param {number} share
   */
  #slide(share) {
    if (this.#hasMoreValues && this.#standby.ready) this.#leaveRecording();
    const engine = this.#engine;
    if (!(engine instanceof Simulated) || !this.#status?.control?.handle) return false;
    this.#act(() => {
      this.#slid = true;
      engine.slide(share, this.#showsOutcome);
    });
    return true;
  }

  /** @param {number} share of the simulator that has arrived */
  progress(share) {
    this.#loaded = share;
    this.#showControls();
  }

  /** @param {import("./engine.js").Play} how */
  #play(how) {
    const status = this.#status;
    if (!status || status.stops.length < 2 && !status.endless) return;
    status.playing = true;
    this.#waits = !!how.waits;
    this.#engine?.play(how);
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
    if (!(this.#engine instanceof Recorded)) return;
    if (this.#standby.ready) this.#loaded = 1;
    const engine = this.#standby.take();
    this.stop();
    if (!engine) return;
    super.start();
    this.#engine = engine;
    engine.takeOver(this, lookOf(this, this.probes), this.#resume);
  }

  get #resume() {
    return this.#status && { choice: this.#choice, moves: this.#moves, report: this.#status };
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
    const { language, element } = this;
    const look = lookOf(this, this.probes);
    const resume = this.#resume;
    const url = this.#recording;
    this.#look.sent = JSON.stringify(look);
    this.#heading = [...document.querySelectorAll("h1, h2, h3, h4")].findLast((heading) =>
      heading.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING)?.textContent ?? "";
    this.#engine = !url ? this.#openSimulated(this, resume) : new Recorded(this, { url, look, resume,
      language, reduced: () => this.#reduced, covers: (attributes) => this.#covers(attributes),
      readingTime: (stop) => (this.#lineOf(stop)?.length ?? 0) / lettersPerSecond });
  }

  get #simulator() {
    return Simulator.of(this.site, word(this.language, "no-page", { page: `${this.site}picture.html` }));
  }

  /**
   * @param {import("./engine.js").Listener} listener
   * @param {import("./engine.js").Resume | null} resume
   */
  #openSimulated(listener, resume) {
    const look = lookOf(this, this.probes);
    const keys = new URLSearchParams(this.keys);
    keys.set("lang", this.language);
    keys.set("theme", look.theme);
    return new Simulated(listener, { simulator: this.#simulator, look, resume, link: fragmentOf(keys),
      file: this.#lessonFile(), reduced: reducedMotion.matches });
  }

  /** The site fetches a file from its own origin, and the page any other. */
  async #lessonFile() {
    const src = this.file?.href;
    return { src, blob: this.fileQuery === "?from=parent" ? await this.fetchFile() : undefined };
  }

  stop() {
    super.stop();
    this.#standby.close();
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

  /**
   * If the simulator that the reader asked for does not come, the recording goes on.
   * @param {string} text
   * @param {boolean} [passing]
   */
  fail(text, passing) {
    if (!this.#asked || this.exercise instanceof Task || !this.still.folder) {
      super.fail(text, passing);
      return;
    }
    this.#asked = this.#edited = false;
    this.#pending = [];
    this.#refusal = text;
    this.stop();
    this.warn(text);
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
    this.#asked = false;
    if (first && this.#engine) this.live.replaceChildren(this.#engine.svg);
    if (this.#slid) this.#choice = status.control?.choice ?? "";
    if (!this.#choice) this.#usualChoice = status.control?.choice ?? "";
    if (settled) refresh();
    this.#showControls();
    if (first) this.emit({ type: "ready", stops: this.stops });
    if (first || before?.link !== link || before?.stop !== stop) {
      this.emit({ type: "moment", lesson, stop, step, caption, link, own });
    }
    if (!this.#pending.length) this.#announcer.hear(status, this.#line ?? caption.replace(/[`*]/g, ""));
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
      this.#slid = false;
      this.#edited = true;
    }
    this.update();
  }
}
