// A figure that is only a picture, with controls that belong to the page. It plays its recording if
// it has one that fits, and otherwise the simulator. One that has stopped keeps its last picture.
import { loadDetour, storeDetour } from "../js/detour.js";
import { Link } from "../js/fragment.js";
import { addressEvent } from "../js/place-link.js";
import { postKey } from "../js/post.js";
import { sandboxPage, scenePage } from "../js/way.js";
import { Announcer } from "./announcer.js";
import { create, reducedMotion, setAttributes, setText, word } from "./basics.js";
import { Controls } from "./controls.js";
import { exerciseOf, isQuestionInView, Prediction, Task } from "./exercise.js";
import { LevelProgress } from "./level.js";
import { LevelWait } from "./level-wait.js";
import { colourProbes, layOut, lookOf, shapeStill } from "./look.js";
import { copyItem, sourceItem } from "./menu.js";
import { fullScreenKeys, keysOf, lessonKeys } from "./place.js";
import { reader } from "./reader.js";
import { holdCues } from "./reading.js";
import { Recorded } from "./recorded.js";
import { Recovery } from "./recovery.js";
import { Rules } from "./rules.js";
import { refresh, refreshOne, views } from "./schedule.js";
import { linkWithGame, sharedAddress } from "./shared-game.js";
import { Simulated } from "./simulated.js";
import { Simulator } from "./simulator.js";
import { spotOf, wayTo } from "./spot.js";
import { Standby } from "./standby.js";
import { isCovered } from "./step-trail.js";
import { backdrop } from "./theme.js";
import { isVisible, View } from "./view.js";
import { Waking } from "./waking.js";
import { postAddress } from "./way-back.js";

/**
 * @typedef {import("./view.js").Message} Message
 * @typedef {import("./engine.js").Report} Report
 */

const lettersPerSecond = 22;

/** The height that a page's own bar and its margins may take from a try, in pixels. */
const pageMargins = 60;

export class Bare extends View {
  /** @type {Recorded | Simulated | null} while it runs */ #engine = null;
  #rules = this.#newRules(this.element.getAttribute("hold") ?? "");
  /** The reader has asked for what only the simulator can show. */ #asked = false;
  #standby = new Standby((listener) => this.#openSimulated(listener, null), refresh);
  #progress = new LevelProgress(this.element);
  #levelWait = new LevelWait(() => this.#rules.simulate([]));
  #recovery = new Recovery((keepsMoves) => this.#restart(keepsMoves));
  #announcer = new Announcer((text) => this.controls.announce(text));
  #waking = new Waking(this.element, { ask: (cue) => this.#askStill(cue), resized: () => this.update(),
    shows: (cue) => this.ready && this.#rules.restsAt(cue), beginTask: () => this.#beginTask() });
  /** It has started the simulator's download, which is tried only once unasked. */ #preloaded = false;
  /** @type {Generator<void> | null} what is left of the way to a spot that the page has named */ #way = null;
  /** It has asked for the takes of its presses. */ #prefetched = false;
  /** @type {string[]} the values of its cues and stills, until it has asked for their takes */ #cuedChoices = this.#waking.choices;
  /** @type {import("./engine.js").Try | undefined} the panel's last contents, which outlast an engine */ #offers;
  /** Names what the panel had when it was last brought into view. */ #revealedTry = "";
  /** The page has given it a command, which may name any lesson or language. */ #commanded = false;
  /** The reader has made a move in its machine, which brought all of that into view. */ #hasMoved = false;
  /** The last moment that the page was told of. */ #emitted = { link: "", stop: "" };
  /** The heading that it stands under. */ #heading = "";
  /** @type {(() => void)[]} what the reader asked before the engine was ready */ #pending = [];
  /** The size and colours that the engine was last given, and those of the picture. */
  #look = { sent: "", drawn: "" };
  /** It shows something that its recording does not have. */ #edited = false;
  /** Only its open steps need the simulator. */ #returnsToRecording = false;
  /** Its steps were closed in the simulator, of which the rules hear only from the recording. */
  #hasLeftSteps = false;
  /** Why the reader's last value or move was refused. */ #refusal = "";
  /** The share of the simulator that has arrived; 0 while that is unknown. */ #loaded = 0;

  /**
   * @param {HTMLElement} element
   * @param {ShadowRoot} shadow
   */
  constructor(element, shadow) {
    super(element, shadow);
    this.box.classList.add("bare");
    this.box.part.add("picture");
    const { own } = this.still;
    if (own) Object.assign(own.style, { maxWidth: "100%", height: "auto" });
    this.controls = new Controls({
      toggle: () => this.#rules.toggle(),
      scrub: (share) => this.#rules.scrub(share),
      step: (by) => this.#rules.step(by),
      toggleSteps: () => this.#cancelWait() || this.#rules.toggleSteps(),
      togglePanel: () => this.#togglePanel(),
      tryChange: (line) => this.#inPanel(() => this.#rules.tryChange(line)),
      closeTry: () => this.#inPanel(() => this.#rules.closeTry()),
      openParting: (line) => this.#rules.openParting(line),
      tryAddress: () => this.#tryAddress,
      takeBack: () => this.#rules.takeBack(),
      move: (move) => this.#move(move),
      picture: () => this.#engine?.svg ?? null,
      goToFirstMove: () => this.#rules.goToFirstMove(),
      choose: (line) => this.#withValue(line).choose(line),
      slide: (share) => this.#slide(share),
      preview: (line) => this.#withValue(line).preview(line),
      leave: () => this.#beginDetour(),
      approach: () => this.prepare(),
      type: (text) => this.#rules.type(text),
    });
    this.exercise = exerciseOf(element, {
      playOn: (again) => this.#rules.playOn(again),
      showsQuestion: () => this.#rules.showsQuestion,
      hasEnded: () => !this.#pending.length && this.#rules.hasEnded,
      move: (line, accepted) => this.#rules.moveInTask(line, accepted),
      startAgain: () => {
        this.#pending = [];
        this.#rules.startTaskAgain();
      },
      reveal: () => this.#reveal("nearest"),
    });
    this.live = create("div", { className: "live", role: "img" });
    this.caption = create("p", { className: "caption" });
    this.probes = colourProbes();
    this.controls.overlay.prepend(this.#levelWait.element);
    this.controls.overlay.append(this.#recovery.element);
    this.box.append(this.live, this.controls.overlay);
    shadow.append(this.controls.element, this.caption, ...this.probes);
    this.resizes = new ResizeObserver(refresh);
    for (const target of [element, own]) if (target) this.resizes.observe(target);
    this.#listenToTaps();
    this.#endDetour();
  }

  /**
   * The rules, for a press that needs a value. If the recording lacks that, the press waits for the simulator.
   * @param {string} line the value's command
   */
  #withValue(line) {
    if (this.#engine instanceof Recorded && this.#engine.lacks(line)) this.#askSimulator();
    return this.#rules;
  }

  /** @param {import("./engine.js").Move} move */
  #move(move) {
    this.#withValue(move.choice ?? "").move(move);
    this.#progress.notePress(move.line);
    if (!this.#isMachine || this.#hasMoved) return;
    this.#hasMoved = true;
    this.#revealWhole();
  }

  #revealWhole() {
    const { top, bottom, height } = this.element.getBoundingClientRect();
    // With "nearest", a page's scroll padding could keep out the end of one that just fits.
    const showsEnd = bottom > innerHeight && (this.#rules.showsSteps || height <= innerHeight);
    if (top < 0 || bottom > innerHeight) this.#reveal(showsEnd ? "end" : "nearest");
  }

  /** @param {ScrollLogicalPosition} block */
  #reveal(block) {
    this.element.scrollIntoView({ block, behavior: this.#reduced ? "instant" : "smooth" });
  }

  /** The second half of a double click on a move lands on the picture, and is no tap. */
  #listenToTaps() {
    let isOnControl = false;
    this.box.addEventListener("click", (event) => {
      isOnControl = event.composedPath().includes(this.controls.overlay) ||
        isOnControl && event.detail === 2;
      if (!isOnControl) this.#rules.hurry();
    });
  }

  /** It stands in a chapter; see web/chapter.html. */
  get #isInBook() { return !!this.element.closest("[data-route] [data-scene]"); }

  /** A scene's page has the chapter's own recording, but is where a detour leads. */
  get #isInChapter() { return this.#isInBook && !!this.element.closest("article"); }

  #beginDetour() {
    const { exercise } = this;
    const { memory } = this.#rules;
    const figure = this.element.getAttribute("recording");
    const isKept = memory && figure && this.#isInChapter && (this.#edited || !this.#isMachine);
    if (!isKept) return;
    storeDetour({ figure, address: this.#href, memory, heading: this.#heading,
      edited: this.#edited && !this.#returnsToRecording,
      answer: exercise instanceof Prediction ? exercise.answer : -1 });
  }

  #endDetour() {
    const detour = this.#isInChapter && loadDetour();
    if (!detour || detour.figure !== this.element.getAttribute("recording")) return;
    storeDetour(null);
    this.#rules.recall(detour.memory);
    this.#edited = detour.edited;
    if (this.exercise instanceof Prediction) this.exercise.recall(detour.answer);
  }

  /**
   * @param {string} hold
   * @returns {Rules}
   */
  #newRules(hold) {
    return new Rules({
      traits: () => ({ isScene: this.keys.has("scene") && !this.#isStepped,
        isStepped: this.#isStepped, namesStep: this.keys.get("steps") !== "on", isMachine: this.#isMachine,
        isTask: this.exercise instanceof Task, reduced: this.#reduced, inBook: this.#isInBook,
        playsThrough: this.element.getAttribute("plays") === "through" || this.#waking.hasStills,
        opening: this.keys.get("at") ?? "",
        waits: this.element.getAttribute("waits")?.split(" ") ?? [],
        question: this.element.getAttribute("hold") ?? "", typed: this.element.getAttribute("typed") ?? "" }),
      stops: () => this.stops,
      engine: () => this.#engine,
      isRecorded: () => this.#engine instanceof Recorded,
      hasFailed: () => !!this.failure,
      isQuestionInView: () => isQuestionInView(this.element),
      awaitsSteps: () => this.#awaitsSteps,
      whenReady: (action) => this.#whenReady(action),
      askSimulator: () => this.#askSimulator(),
      whenAble: (line, action) => this.#whenAble(line, action),
      forgetWish: () => this.#forgetSteps(),
      attempt: (lines) => this.#attempt(lines),
    }, hold);
  }

  get #awaitsSteps() { return this.#standby.isAwaited || this.#engine instanceof Recorded && this.#engine.awaitsSteps; }

  get #awaitsRecording() {
    const engine = this.#engine;
    const isPending = this.#pending.length > 0 && !this.#edited;
    return isPending || engine instanceof Recorded && (engine.awaitsSteps || engine.awaitsValue);
  }

  get #status() { return this.#rules.status; }

  /** A sleeping figure is hidden, but gets ready while its stills can be seen. */
  get visible() { return this.#waking.sleeps ? isVisible(this.element.parentElement ?? this.element) : super.visible; }

  wake() { this.#waking.wake(); }

  /** Where it is, unless it is a machine or a task, whose links hold their moves. */
  get spot() { return this.#isMachine || this.exercise instanceof Task ? null : spotOf(this.#rules); }

  /** Whether its reader has taken it there, and not its own first play or a paragraph. */
  get isReaders() { return this.#rules.isReaders; }

  /** @param {import("./spot.js").Spot} spot */
  returnTo(spot) {
    if (this.#isMachine || this.exercise instanceof Task) return;
    this.#way = wayTo(this.#rules, spot);
    for (const type of ["pointerdown", "keydown", "wheel"]) {
      addEventListener(type, () => { this.#way = null; }, { once: true, capture: true, passive: true });
    }
    refreshOne(this);
  }

  /** A way ends at the first refusal, and at anything that the reader does. */
  #followWay() {
    if (this.#refusal) this.#way = null;
    if (!this.#way) return;
    holdCues(/** @type {import("./element.js").Figure} */ (this.element));
    if (this.ready && this.#way.next().done) this.#way = null;
  }

  /** A page may answer with an address of its own, which has the text around the figure too. */
  get #ownAddress() {
    const detail = { address: this.#href };
    if (!this.#isMachine) this.element.dispatchEvent(new CustomEvent(addressEvent, { detail, bubbles: true }));
    return detail.address;
  }

  /** @param {import("./engine.js").Cue} cue the moment of a still that was pressed */
  #askStill(cue) {
    this.recover();
    this.#cancelWait();
    this.#rules.askCue(cue);
    refreshOne(this);
  }

  /** A control can be used at once. Without one, the task is to make the moves, or else to watch. */
  #beginTask() {
    const rules = this.#rules;
    if (this.#status?.control?.handle) return;
    if (this.#status?.stops.some(({ waits }) => waits)) rules.goToFirstMove();
    else if (rules.step(-Infinity)) rules.toggle();
  }

  get waits() { return this.#rules.waits || this.#rules.isCovered; }

  get #reduced() {
    const motion = this.keys.get("motion");
    return motion === "none" || motion !== "full" && reducedMotion.matches;
  }

  get #isStepped() { return this.keys.has("steps"); }

  get #isMachine() { return this.element.hasAttribute("machine") || !!this.#status?.offer?.machine; }

  /** Such a machine draws its own line and time bar. */
  get #hasCards() { return this.element.getAttribute("machine") === "cards" || !!this.#status?.offer?.machine?.game; }

  /** It is set for a level that the simulator plays, or has played. */
  get #level() { return this.#engine instanceof Recorded ? undefined : this.#rules.figureStatus?.offer?.machine?.game?.level; }

  /** Its handle has values that the recording lacks. */
  get #hasMoreValues() {
    const handle = this.#status?.control?.handle;
    return this.element.hasAttribute("typed") && !!handle && !handle.form;
  }

  get stops() {
    const listed = this.#rules.figureStatus?.stops.map((stop) => stop.id) ??
      this.element.getAttribute("stops")?.match(/[^\s,]+/g);
    if (listed) return listed;
    const all = this.still.entries.map((entry) => entry.stop[0]);
    const [from, to, at] = ["from", "to", "at"].map((key) => all.indexOf(this.keys.get(key) ?? ""));
    if (!all.length) return null;
    return from < 0 && to < 0 && at >= 0 ? all.slice(Math.max(at - 1, 0), at + 1)
      : all.slice(Math.max(from, 0), to < 0 ? undefined : to + 1);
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
    const keys = this.keys.with({ at: this.keys.get("at") ?? this.keys.get("to") ?? "" });
    const listed = still.own && (this.element.hasAttribute("stops") || this.#isMachine);
    const hasNone = this.file || !keys.has("lesson") || this.element.hasAttribute("data-no-still");
    still.lookUp(hasNone || listed ? "" : this.page, keys);
    if (still.own) still.showOwn(theme === "dark");
    else still.showSite(keys, theme === "dark");
    super.update();
    const engine = this.#engine;
    if (engine instanceof Recorded && engine.options.url.href !== this.#recording?.href) this.stop();

    const look = lookOf(this, this.probes);
    if (this.#level && still.own) look.height = 0;
    const ownHeight = (this.#rules.isCovered || !look.height) && this.#status?.height || 0;
    if (still.own) shapeStill(still.own, { width: look.width, height: ownHeight }, this.#fit);
    const wanted = JSON.stringify(look);
    if (this.#engine && look.width && this.#look.sent !== wanted) {
      this.#look.sent = wanted;
      this.#engine.setLook(look);
    }
    this.box.classList.toggle("drawn", this.#look.drawn === wanted);
    // A forced theme needs its own ground on a page of the other kind.
    const forced = backdrop(this.element).dark !== (theme === "dark");
    setAttributes(this.live, { "data-ground": forced ? theme : null });
    layOut(this, ownHeight || look.height,
      { layers: [this.live, this.controls.overlay], under: this.controls.element });
    this.#showControls();
    const seen = this.visible && this.share > 0 && !document.hidden;
    if (this.#recording && !this.failure) this.#fetchAhead(seen);
    const isWatched = seen && !this.#waking.sleeps;
    if (this.ready && !this.#returnsToRecording) this.#rules.follow({ seen: isWatched, inView: this.inView });
    if (this.failure) this.#waking.giveUp(this.failure);
    this.#waking.follow();
    this.#followWay();
  }

  /** How steps or a try share the screen with their buttons or their result, and with a page's own bar. */
  get #fit() {
    if (!this.#rules.isCovered) return null;
    if (this.#rules.showsSteps) return { leastScale: 0.82, others: 84 };
    const { element, isBeside } = this.controls.panel.essential;
    const { bottom } = (isBeside ? this.controls.element : element).getBoundingClientRect();
    return { leastScale: 0.6, others: Math.round(bottom - this.box.getBoundingClientRect().bottom) + pageMargins };
  }

  /**
   * Fetches what the reader's hand will need. A press plays another take at once. A machine's
   * recording only stands in for the simulator, and a handle and the steps use that if the page has it.
   * @param {boolean} seen
   */
  #fetchAhead(seen) {
    const control = this.#status?.control;
    const isInUse = seen && !this.#waking.sleeps;
    if (this.ready && isInUse && !this.#prefetched && (control?.byMoves || control?.handle?.form)) {
      this.#prefetched = true;
      this.prepare();
    }
    if (this.ready && (seen || this.#waking.sleeps) && this.#engine instanceof Recorded) {
      this.#engine.prepareCues(this.#cuedChoices.splice(0));
    }
    if (!this.#preloaded) this.#preload(seen);
    const needed = this.#isMachine ? this.visible : this.ready && isInUse && (this.#hasMoreValues || this.inView);
    if (needed && Simulator.running(this.site)) this.#standby.start();
    if (this.#isMachine && this.running && this.#standby.ready) {
      this.#rules.simulatorArrived();
      this.#leaveRecording();
    }
  }

  #preload(/** @type {boolean} */ seen) {
    const preloads = !!this.element.closest("[data-highwater-preload]");
    const awaitsRecording = [...views.values()].some((view) =>
      view instanceof Bare && view.near && view.visible && !view.ready && !view.failure && view.#recording);
    this.#preloaded = this.#rules.fetchesSimulator(reader, { seen, preloads, awaitsRecording });
    if (this.#preloaded) this.#simulator.keep(this.#needs);
  }

  /** Its lesson and language, if it is known to need no others. A route has several lessons. */
  get #needs() {
    const isKnown = this.still.folder || this.element.hasAttribute("data-one-lesson");
    if (!isKnown || this.#commanded || this.keys.has("route")) return undefined;
    return { lesson: this.file ? "" : this.keys.get("lesson") ?? "", language: this.language };
  }

  /** It is empty if the figure has no lines. */
  #lineOf(/** @type {string} */ stop) {
    const own = this.#status?.stops.find(({ id }) => id === stop)?.title ?? "";
    if (this.#rules.hasTry) return own; // the author's lines were written for the scene as told
    return this.element.hasAttribute("lines") ? this.element.getAttribute(`line-${stop}`) ?? own : "";
  }

  /** The line under the picture, or null if the figure has no such row. */
  get #line() {
    if (this.#hasCards || this.#rules.showsSteps) return null;
    if (this.#isMachine) return this.#status?.offer?.machine?.line ?? "";
    return this.element.hasAttribute("lines") || this.#rules.hasTry ? this.#rules.lineWith((stop) => this.#lineOf(stop)) : null;
  }

  /** The page of its scene or its lesson, at the figure's moment, if it has one. */
  get #href() { return this.#addressOf(this.#status?.link); }

  #addressOf(/** @type {string | undefined} */ link) {
    if (this.fileQuery === "?from=parent") return "";
    const keys = link === undefined ? this.keys.copy() : new Link(link);
    const stop = this.#rules.showsSteps || this.#rules.hasTry ? null : this.#status?.stops[Math.floor(this.#rules.position)];
    const post = postAddress(this.element);
    if (post) keys.set(postKey, post);
    const isScene = !this.file && !this.#isMachine && !this.#status?.endless && !keys.has("j") && !keys.has("history");
    if (isScene) return String(fullScreenKeys(this.keys, keys, stop?.id).on(this.pageBeside(scenePage)));
    // Only a bare figure can show a try.
    const opened = this.#rules.hasTry ? keys.without("theme", "motion") : lessonKeys(keys, stop?.id ?? "");
    return String(opened.on(this.page + this.fileQuery));
  }

  /** Opens the commands that lead to the figure's moment as a history. */
  #openLines() {
    const link = lessonKeys(new Link(this.#href), "").on(this.pageBeside(sandboxPage));
    location.assign(this.#tryState.sandbox || String(link.with({ lesson: "lines", of: link.get("lesson") ?? "" })));
  }

  /** The address that plays the reader's game, or empty. */
  get #tour() {
    const link = this.#engine instanceof Recorded ? "" : this.#status?.offer?.machine?.game?.tour;
    return link ? sharedAddress(this.element, link) || this.#addressOf(link) : "";
  }

  get #menuItems() {
    const lacksValues = this.#hasMoreValues && this.#engine instanceof Recorded && !this.#standby.started;
    return [
      ...this.#status?.offer?.menu?.map((move) => ({ label: move.name, choose: () => this.#move(move) })) ?? [],
      lacksValues && { key: "all-values", choose: () => this.#rules.simulate([]) },
      this.#level && this.#tour && { ...copyItem(() => this.#tour), key: "share-design" },
      this.#href && copyItem(() => this.#ownAddress),
      this.element.closest("[data-route]") && !this.fileQuery &&
        { key: "open-lines", choose: () => this.#openLines() },
      sourceItem(this.element),
    ].filter((item) => !!item);
  }

  #showControls() {
    const status = this.#status;
    const { language, still, element } = this;
    const { position, showsSteps, hasOpenedSteps } = this.#rules;
    const awaitsSimulator = this.#standby.isAwaited || this.#pending.length > 0 && this.#edited;
    const [stop, trying] = [status?.stops[Math.floor(position)], this.#tryState];
    const atStill = !status || stop?.id === status.still &&
      !this.#rules.choice && !status.own && !this.#rules.isCovered && !element.hasAttribute("still");
    const { machine, picture, facts, timeBar } = status?.offer ?? {};
    const label = machine?.state || atStill && still.own?.alt ||
      status?.caption.replace(/[`*]/g, "") || still.shown?.alt || "Highwater";
    const moves = this.#levelWait.show(machine?.game?.level ? this.#progress.wait : null,
      status?.offer?.moves ?? [], language);
    this.controls.element.classList.toggle("machine", this.#isMachine);
    this.box.classList.toggle("moving", this.#rules.canHurry);
    this.box.classList.toggle("outdated", !!this.#rules.awaitedTry);
    element.toggleAttribute("data-steps", showsSteps);
    element.toggleAttribute("data-try", this.#rules.hasTry);
    element.toggleAttribute("data-panel", trying.isOffered && trying.isOpen);
    this.controls.show({ language, position, href: this.#href, count: (status?.stops ?? this.stops)?.length ?? 0,
      name: element.title || this.#heading || status?.title || label, title: stop?.title ?? "",
      pointsToQuestion: this.#rules.pointsToQuestion, isBranch: !!status?.offer?.steps?.isBranch,
      shownStep: this.#rules.shownStep, offersSteps: showsSteps ? hasOpenedSteps : !status?.offer?.hasNoSteps,
      hasMovesAhead: this.#rules.hasMovesAhead, trying, isNarrow: this.#waking.standsInRow,
      steps: showsSteps ? status?.stops.map(({ title }) => title) ?? [] : null,
      line: this.#line, playing: !!status?.playing, waiting: this.#pending.length > 0,
      failed: !!this.failure, endless: !showsSteps && (!!status?.endless || this.#isMachine),
      takeBack: this.#rules.takeBackKey, urgesTakeBack: this.#rules.urgesTakeBack,
      replacedValue: this.#rules.replacedValue, items: this.#menuItems, moves,
      game: machine?.game, timeBar, tour: this.#tour,
      parameter: status?.control, typed: element.hasAttribute("typed"),
      refusal: this.exercise instanceof Task ? "" : this.#refusal,
      loaded: awaitsSimulator && this.#loaded < 1 ? this.#loaded : null, awaitsRecording: this.#awaitsRecording });
    this.#revealTry(trying);
    // A verdict that opened under a cue would push the paragraph that is being read.
    this.exercise?.show(this.#rules.isCued ? null : this.#rules.figureStatus, this.failure || this.#refusal, language);
    setAttributes(this.live, { "aria-label": [label, machine?.game && machine.line, facts, picture].filter(Boolean).join(" ") });
    const { from, to } = this.#rules.found ?? { from: 0, to: -1 };
    this.live.style.setProperty("--found-from", String(from));
    this.live.style.setProperty("--found-to", String(to));
    setText(this.caption, element.getAttribute("caption") ?? "");
  }

  #whenReady(/** @type {() => void} */ action) {
    this.#refusal = "";
    this.wake();
    this.#announcer.acted();
    const wasWaiting = this.#awaitsSteps;
    if (this.ready) action();
    else this.#pending.push(action);
    if (!this.ready || !wasWaiting && (this.#awaitsSteps || this.#awaitsRecording)) this.controls.notePressWaits();
    refreshOne(this);
  }

  /**
   * @param {string} line a command of the steps
   * @param {() => void} action
   */
  #whenAble(line, action) {
    this.#forgetSteps();
    this.#whenReady(() => {
      if (!(this.#engine instanceof Recorded) || this.#engine.hasStepsFor(line)) return action();
      this.#standby.whenReady(() => {
        this.#leaveRecording();
        this.#returnsToRecording = !this.#isMachine && !this.#isStepped;
        this.#whenReady(action);
      }, this);
    });
  }

  /** Tells whether the reader was waiting for the steps to open. */
  #cancelWait() {
    const waited = this.#awaitsSteps && !this.#rules.showsSteps;
    this.#forgetSteps();
    refreshOne(this);
    return waited;
  }

  #forgetSteps() {
    this.#standby.forgetWish();
    if (this.#engine instanceof Recorded) this.#engine.awaitsSteps = false;
  }

  askForOffers() { this.#rules.simulate(["again offers"]); }

  /** @returns {import("./try-panel.js").TryState} */
  get #tryState() {
    const { offersTry, isPanelOpen, awaitedTry, leftTry } = this.#rules;
    const offers = this.#status?.try ?? this.#offers;
    const result = awaitedTry ? this.#offers?.results?.[awaitedTry] ?? offers?.result : offers?.result;
    const sandbox = result?.sandbox && this.#href && String(new Link(result.sandbox).on(this.pageBeside(sandboxPage)));
    return { isOffered: offersTry, isOpen: isPanelOpen, offers, result, line: awaitedTry || result?.line || "",
      canReturn: !!leftTry, sandbox: sandbox || "" };
  }

  /** That of the try in the panel, which the picture may still be waiting for. */
  get #tryAddress() {
    const awaited = this.#offers?.results?.[this.#rules.awaitedTry]?.line.match(/^again (do|whatif)=\(?(.*?)\)?$/);
    const key = awaited?.[1] === "do" ? "again" : "whatif";
    return awaited ? String(new Link(this.#href).with({ [key]: awaited[2] })) : this.#href;
  }

  /** @param {() => void} action */
  #inPanel(action) {
    this.#refusal = "";
    action();
    this.update();
  }

  /** The simulator is fetched while the reader chooses. */
  #togglePanel() {
    this.#inPanel(() => this.#rules.togglePanel());
    const { isPanelOpen } = this.#rules;
    if (isPanelOpen && this.#engine instanceof Recorded) this.#standby.start();
    this.controls.panel.focus(isPanelOpen);
  }

  /**
   * New offers or a new result come into view, and as much of the picture as fits with them.
   * @param {import("./try-panel.js").TryState} trying
   */
  #revealTry({ isOffered, isOpen, offers, result }) {
    const { box } = this;
    // A try's own picture comes later than its result, and has another height.
    const shown = isOffered && isOpen ? [!!offers, result?.line, result && box.offsetHeight].join() : "";
    const isNew = shown && shown !== this.#revealedTry && this.share > 0 && !this.#way;
    this.#revealedTry = shown;
    if (!isNew) return;
    const { element, isBeside, spare } = this.controls.panel.essential;
    const [picture, { bottom }] = [box.getBoundingClientRect(), element.getBoundingClientRect()];
    if (isBeside && picture.top >= 0 && bottom <= innerHeight) return; // scrolling would not move a pinned figure
    const excess = Math.max(bottom - picture.top + pageMargins - innerHeight, 0);
    box.style.scrollMarginBottom = `${bottom - picture.bottom - Math.min(excess, spare)}px`;
    box.scrollIntoView({ block: bottom > innerHeight ? "end" : "nearest", behavior: this.#reduced ? "instant" : "smooth" });
  }

  askStepsAgain() { this.#rules.toggleSteps(); }

  /** @param {string} text is empty if the simulator has died */
  refuseSteps(text) {
    this.#refusal = text || word(this.language, "died");
    this.#rules.awaitedTry = "";
    this.#showControls();
    this.warn(this.#refusal);
  }

  /** The figure has its new height at once, so that the picture and the buttons can be brought into view. */
  #followSteps() {
    this.update();
    if (!this.share || this.#way || this.#waking.sleeps) return; // the reader has scrolled on while the simulator was on its way
    this.controls.focusSteps(this.#rules.hasOpenedSteps);
    this.#revealWhole();
  }

  async #attempt(/** @type {string[]} */ lines) {
    if (!(this.#engine instanceof Simulated)) return false;
    this.#refusal = await this.#engine.attempt(lines);
    refresh();
    return !this.#refusal;
  }

  #askSimulator() {
    this.failure = ""; // a download that has failed gets another try
    this.#asked = !this.ready || this.#engine instanceof Recorded;
    this.#leaveRecording();
  }

  /**
   * Tells whether the handle can follow to any share of its axis.
   * @param {number} share
   */
  #slide(share) {
    if (this.#hasMoreValues && this.#standby.ready) this.#leaveRecording();
    if (!(this.#engine instanceof Simulated) || !this.#status?.control?.handle) return false;
    this.#rules.slide(share);
    return true;
  }

  /** @param {number} share of the simulator that has arrived */
  progress(share) {
    this.#loaded = share;
    this.#showControls();
  }

  go(/** @type {string} */ stop) { this.#rules.go(stop, () => this.refuse(stop)); }

  /** @param {import("./engine.js").Cue[]} cues all of its own */
  expectCues(cues) {
    this.#cuedChoices.push(...cues.map(({ choice }) => choice));
    refreshOne(this);
  }

  /**
   * @param {import("./engine.js").Cue | null} cue
   * @param {boolean} plays
   */
  followCue(cue, plays) {
    // Another value may have other stops, which are known only when its take has arrived.
    const usual = cue?.choice ? undefined : this.element.getAttribute("stops")?.match(/[^\s,]+/g) ?? this.stops;
    const missing = cue && [cue.stop, cue.from].find((stop) => stop && usual?.includes(stop) === false);
    if (missing) return this.refuse(missing);
    const awaitsSimulator = this.#asked && !this.ready && !!this.still.folder && !this.#isMachine;
    if (cue && awaitsSimulator) this.#returnToRecording();
    this.#rules.noteCue(cue, plays);
    refreshOne(this);
  }

  /** @param {import("./engine.js").Cue} cue */
  askCue(cue) {
    this.wake();
    this.#cancelWait();
    this.#rules.askCue(cue);
  }

  /** Gives up what the reader has asked of a simulator that has not come. */
  #returnToRecording() {
    this.#asked = this.#edited = false;
    this.#pending = [];
    this.stop();
  }

  escape() {
    const { isPanelOpen, offersTry, awaitedTry } = this.#rules;
    if (!awaitedTry && this.#cancelWait()) return true;
    if (!isPanelOpen || !offersTry) return this.#rules.escape();
    this.#togglePanel();
    return true;
  }

  /** @param {Link} keys of a game that somebody has shared */
  playGame(keys) {
    this.far = false; // it has been scrolled to, which the observers report a frame later
    this.#askSimulator();
    this.#rules.act(async () => {
      const engine = this.#engine;
      if (!(engine instanceof Simulated)) return;
      const before = this.#status?.link ?? "";
      const open = (/** @type {Link} */ game) => engine.attempt([], linkWithGame(before, game));
      if (this.#level && !await open(this.#progress.visit(keys))) return; // else the save may be at fault
      const refusal = await open(keys);
      if (!refusal) return;
      await engine.attempt([], before); // a part of the game would tell another story
      this.refuseGame(refusal);
    });
  }

  /** @param {string} cause */
  refuseGame(cause) {
    this.#refusal = word(this.language, "no-game", { cause });
    this.#showControls();
    this.controls.element.scrollIntoView({ block: "nearest", behavior: "instant" });
    this.warn(this.#refusal);
  }

  /** @param {Message} message */
  say(message) {
    if (message.lang) this.element.setAttribute("lang", message.lang);
    if (message.theme) this.element.setAttribute("theme", message.theme);
    if (message.do) {
      if (this.#needs) this.stop();
      this.#commanded = true;
      this.#leaveRecording();
      this.#rules.act(() => this.#engine instanceof Simulated && this.#engine.run(message.do));
    }
    if (message.moment) this.go(message.moment);
  }

  #leaveRecording() {
    this.#returnsToRecording = false;
    this.#edited = true;
    if (this.#engine instanceof Simulated) return;
    if (this.#standby.ready) this.#loaded = 1;
    const engine = this.#standby.take();
    this.stop();
    if (!engine) return;
    super.start();
    this.#engine = engine;
    engine.takeOver(this, lookOf(this, this.probes), this.#rules.resume);
  }

  /** Whether the element still has the attributes that were recorded. */
  #covers(/** @type {Record<string, string>} */ attributes) {
    const given = (/** @type {string} */ name) => this.element.getAttribute(name) ?? "";
    const isOnlyLook = !new Link(given("link")).without("theme", "motion").size;
    const same = Object.entries(attributes).every(([name, value]) =>
      given(name) === value || name === "link" && !value && isOnlyLook || name === "at" && this.#rules.played);
    if (!same) this.#leaveRecording();
    return same;
  }

  async prepare() {
    if (this.#engine instanceof Recorded) await this.#engine.prepare();
  }

  start() {
    super.start();
    this.#recovery.hide();
    const { language, element } = this;
    const look = lookOf(this, this.probes);
    const resume = this.#rules.resume;
    if (resume && this.#hasLeftSteps) resume.steps = [];
    const url = this.#recording;
    this.#look.sent = JSON.stringify(look);
    const above = [...document.querySelectorAll("h1, h2, h3, h4")].findLast((heading) =>
      heading.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING);
    this.#heading = above?.textContent ?? "";
    this.#engine = !url ? this.#openSimulated(this, resume) : new Recorded(this, { url, look, resume,
      language, reduced: () => this.#reduced, covers: (attributes) => this.#covers(attributes),
      readingTime: (stop) => this.#lineOf(stop).length / lettersPerSecond });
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
    const keys = this.keys.with({ lang: this.language, theme: look.theme });
    if (this.element.hasAttribute("lines")) keys.set("lines", "on");
    return new Simulated(listener, { simulator: this.#simulator, look, resume, link: String(keys),
      file: this.#lessonFile(), needs: this.#needs, reduced: reducedMotion.matches });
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
    this.#rules.engineClosed();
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
    this.#progress.dropEarly();
    this.#refusal = text;
    this.#returnToRecording();
    this.warn(text);
  }

  /** The last report has the reader's moves, so the next engine can resume from it. */
  simulatorDied() {
    this.failure = word(this.language, "died");
    this.#pending = [];
    this.stop();
    this.#recovery.show(this.language, !!this.shadow.activeElement);
    this.emit({ type: "error", text: this.failure, fatal: true });
  }

  #restart(/** @type {boolean} */ keepsMoves) {
    if (!keepsMoves) this.#rules = this.#newRules("");
    this.failure = "";
    refresh();
  }

  dispose() { this.resizes.disconnect(); }

  /**
   * @param {string} text why a value cannot be shown
   * @param {string} line the command of the value that stays
   */
  refuseChoice(text, line) {
    this.#rules.choice &&= line;
    this.#way = null;
    this.#waking.giveUp(text);
    this.warn(text);
  }

  /** @param {Report} status */
  report(status) {
    const [before, hadSteps] = [this.#status, this.#rules.hasOpenedSteps];
    if (this.#returnsToRecording && !status.offer?.steps && !isCovered(status)) return this.#passBetweenEngines();
    this.#hasLeftSteps = false;
    if (!this.#rules.hear(status)) return;
    const first = !this.ready;
    if (status.try && !status.try.result) this.#offers = status.try;
    if (first && this.#rules.isPanelOpen && !status.try) this.#engine?.offerTries();
    const settled = before?.height !== status.height || !status.playing || this.#look.drawn !== this.#look.sent ||
      before?.try?.result?.line !== status.try?.result?.line;
    const { lesson, stop, step, caption, link, own = false } = status;
    this.#look.drawn = this.#look.sent;
    this.ready = true;
    this.#asked = false;
    if (this.#engine && !this.#engine.svg.isConnected) this.live.replaceChildren(this.#engine.svg);
    this.#followProgress(status, first);
    if (first) refresh(); // the others may have waited for its recording
    else if (settled) refreshOne(this);
    this.#showControls();
    if (hadSteps !== this.#rules.hasOpenedSteps) this.#followSteps();
    if (first) this.emit({ type: "ready", stops: this.stops });
    if (first || this.#emitted.link !== link || this.#emitted.stop !== stop) {
      this.#emitted = { link, stop };
      this.emit({ type: "moment", lesson, stop, step, caption, link, own });
    }
    if (!this.#pending.length) this.#announcer.hear(status, this.#line ?? caption.replace(/[`*]/g, ""));
    while (this.ready && this.#pending.length) this.#pending.shift()?.();
  }

  /**
   * The simulator's picture of a recorded figure is not shown, before its steps or after them. Only
   * the recording has the reader's exact moment, and all of the author's lines.
   */
  #passBetweenEngines() {
    if (this.#rules.isCovered || !this.#pending.length) {
      this.#returnsToRecording = this.#edited = false;
      this.#hasLeftSteps = true;
      this.stop();
      return;
    }
    this.ready = true;
    while (this.ready && this.#pending.length) this.#pending.shift()?.();
  }

  /**
   * A save that no longer fits opens as far as it does.
   * @param {Report} status
   * @param {boolean} first of its engine
   */
  #followProgress({ link }, first) {
    if (!this.#level || this.#rules.showsSteps || !(this.#engine instanceof Simulated)) return;
    const resumed = first && this.#progress.resumed(link);
    if (resumed) this.#engine.attempt([], resumed);
    else this.#progress.save(this.#level.progress);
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
      this.keys = keys;
      this.#offers = undefined;
      this.#rules = this.#newRules("");
      this.failure = "";
      this.#edited = true;
      this.#returnsToRecording = false;
    }
    this.update();
  }
}
