// Decides when a bare figure waits, plays and takes back. It needs no DOM. The window follows the same
// rules in desktop/figure, and web/testdata/figure/rules.txt tests both.
import { closeLine, isCovered, openLine, StepTrail } from "./step-trail.js";

/**
 * @typedef {import("./engine.js").Report} Report
 *
 * @typedef {object} Traits what the author and the reader's settings say of a figure
 * @property {boolean} isScene
 * @property {boolean} isMachine
 * @property {boolean} isTask
 * @property {boolean} isStepped it is nothing but the steps of a conversation, and waits at each
 * @property {boolean} namesStep it opens at one of those
 * @property {boolean} inBook it keeps its result back until the reader acts
 * @property {boolean} playsThrough by itself it does not wait at its decisions
 * @property {boolean} reduced motion
 * @property {string} question the stop at which it asks one, or empty
 * @property {string[]} waits the stops at which the reader decides, as its markup has them
 * @property {string} opening the stop of its still, or empty for the last
 * @property {string} typed the parameter whose value can be typed, or empty
 *
 * @typedef {object} Memory what the reader has done with it
 * @property {Report} status
 * @property {string} choice
 * @property {string} usualChoice
 * @property {string} hold
 * @property {{from: number, to: number} | null} visited
 *
 * @typedef {import("./engine.js").Cue} Cue
 *
 * @typedef {object} Loan how its reader has left a figure that a paragraph now has
 * @property {Report} status
 * @property {string} choice
 * @property {string} hold
 * @property {{from: number, to: number}} visited
 * @property {boolean} played
 * @property {boolean} resumes it was playing, or waited to play on
 *
 * @typedef {object} Figure what the rules need of the page
 * @property {() => Traits} traits
 * @property {() => string[] | null} stops which may be known before the first report
 * @property {() => import("./engine.js").Engine | null} engine
 * @property {() => boolean} isRecorded
 * @property {() => boolean} hasFailed
 * @property {() => boolean} isQuestionInView
 * @property {() => boolean} awaitsSteps the reader has asked for them, and they are on their way
 * @property {(action: () => void) => void} whenReady runs an action as soon as the engine can
 * @property {() => void} askSimulator lets it take over from the recording, at the same moment
 * @property {(line: string, action: () => void) => void} whenAble runs an action once an engine can
 *   perform that command of the steps. A recording stays in use until then
 * @property {() => void} forgetWish that such an action still waits for
 * @property {(lines: string[]) => Promise<boolean>} attempt tells whether the simulator accepted them
 */

/** How near a stop the bar of time snaps to it, as a share of the range. */
const snapsWithin = 0.015;

/** A place on a control's axis is counted in so many parts; see viz/bare. */
const placesOnAxis = 1000;

/** The way to play from where two runs part. */
const resuming = { waits: true, leaves: true };

export class Rules {
  /** @type {Report | null} */ status = null;
  /** It has had its one play, or the reader has taken over. */ played = false;
  /** The command with which the reader set the parameter. */ choice = "";
  /** @type {string[]} the commands of the reader's moves in a task */ moves = [];
  /** The reader has used it. */ #touched = false;
  #trail = new StepTrail();
  /** The step under way plays backwards. */ #isReturning = false;
  /** @type {(() => void) | null} what waits for the steps to close */ #afterSteps = null;
  /** It left the viewport while playing. */ #interrupted = false;
  /** It pauses at the next decision. Only the play button can go through. */ #waits = true;
  /** The command of the author's own value. */ #usualChoice = "";
  /** The handle has been dragged in the simulator, which therefore knows that command. */ #slid = false;
  /** It has come to the stop of its question. */ #reachedQuestion = false;
  /** The places of the control's axis between which the reader has been. */
  #visited = { from: Infinity, to: -Infinity };
  /** The position past which the picture has a value that the reader has set, and no cue. */
  #ownPast = Infinity;
  /** @type {Report | null} how the reader had left that value when a cue came */ #own = null;
  /** @type {Loan | null} */ #loan = null;
  /** @type {Cue | null} that of the paragraph that has it */ #cue = null;
  /** @type {{cue: Cue | null, plays: boolean, isPress?: boolean} | null} what the text has asked, and it has not done */
  #due = null;
  #hold;
  #figure;
  /** The panel "Try it yourself" is open. */ isPanelOpen = false;
  /** The command of the try that the reader has asked for, until the picture has it. */ awaitedTry = "";
  /** The command of the try that a cue has closed. */ leftTry = "";
  /** The position in the recording at which the reader has asked for the last try, or -1. */ #triedAt = -1;

  /**
   * @param {Figure} figure
   * @param {string} hold the stop at which it waits for an answer, until the reader acts
   */
  constructor(figure, hold) {
    this.#figure = figure;
    this.#hold = hold;
  }

  get #engine() { return this.#figure.engine(); }

  get #traits() { return this.#figure.traits(); }

  #indexOf(/** @type {string} */ stop) { return this.#figure.stops()?.indexOf(stop) ?? -1; }

  get #lastPosition() { return ((this.status?.stops ?? this.#figure.stops())?.length ?? 2) - 1; }

  /** The playhead, counted in stops. */
  get position() {
    if (this.status) return this.status.position;
    if (this.#traits.isStepped) return 0;
    const at = this.#indexOf(this.#traits.opening);
    return at >= 0 ? at : this.#lastPosition;
  }

  get #handle() { return this.status?.control?.handle; }

  /** Whether it rests at a stop at which the reader decides. */
  get waits() { return !!this.status?.stops[this.position]?.waits; }

  /** Whether it rests at its last stop, with the value that was last asked for. */
  get hasEnded() {
    const { figureStatus: status, choice } = this;
    return !!status && !status.playing && status.position === status.stops.length - 1 &&
      (choice !== this.#usualChoice || !this.#hasOtherValue);
  }

  /**
   * The line of the stop at which it rests, or else the action on the way to the next. Without an
   * action, that stop's line comes early, and without that, the last one stays.
   * @param {(stop: string) => string} lineOf
   */
  lineWith(lineOf) {
    const index = Math.floor(this.position);
    const ahead = index < this.position && this.status?.stops[index + 1];
    const reached = this.hasTry ? this.status?.stops[index]?.id : this.#figure.stops()?.[index];
    return ahead && (ahead.action || lineOf(ahead.id)) || lineOf(reached ?? "");
  }

  /** The line says so if nothing else keeps the figure still, or if a move would answer it unseen. */
  get pointsToQuestion() {
    return !this.hasTry && (this.#isHeld || this.#restsAtQuestion && !this.#figure.isQuestionInView());
  }

  /** Whether its stops are the steps of a conversation. */
  get showsSteps() { return this.#traits.isStepped || !!this.status?.offer?.steps; }

  /** The reader's step. A press counts at once, while the picture is still on its way. */
  get shownStep() {
    if (!this.status?.playing) return Math.round(this.position);
    return this.#isReturning ? Math.max(Math.ceil(this.position) - 1, 0)
      : Math.min(Math.floor(this.position) + 1, this.#lastPosition);
  }

  /** Whether it shows steps that can be closed. */
  get hasOpenedSteps() { return !!this.status?.offer?.steps?.closes; }

  /** Whether the picture has a try, and not the scene as told. */
  get hasTry() { return !!this.status?.try?.result; }

  get isCovered() { return isCovered(this.status); }

  /** The last report of the figure itself, and not of steps or a try that were opened in it. */
  get figureStatus() { return this.#trail.figure ?? this.status; }

  /** @returns {import("./engine.js").Resume | null} */
  get resume() {
    const { choice, moves, figureStatus: report } = this;
    const tried = this.status?.try?.result?.line;
    const steps = [...tried ? [tried, "end"] : [], ...this.showsSteps ? this.#trail.linesTo(this.shownStep) : []];
    return report && { choice, moves, report, steps };
  }

  toggleSteps() { this.#stepThrough(this.hasOpenedSteps ? closeLine : openLine); }

  /** A link belongs to the step at which it was pressed, though the reader may go on while it waits. */
  #stepThrough(/** @type {string} */ line) {
    const { shownStep, showsSteps } = this;
    this.#figure.whenAble(line, () => {
      if (showsSteps && shownStep !== this.shownStep) this.#seek(shownStep);
      if (showsSteps && line !== closeLine) this.#trail.add(shownStep, line);
      this.#engine?.stepThrough(line);
    });
  }

  /** Whether it has the button that opens the panel. */
  get offersTry() {
    const { isMachine, isTask } = this.#traits;
    return !isMachine && !isTask && !this.showsSteps && !this.status?.endless;
  }

  /** Opens the panel, or closes it with its try. */
  togglePanel() {
    const left = this.leftTry;
    this.isPanelOpen = !this.isPanelOpen;
    this.leftTry = "";
    if (!this.isPanelOpen) this.closeTry();
    else if (left) this.#awaitTry(left);
    else if (!this.status?.try) this.#figure.whenReady(() => this.#engine?.offerTries());
  }

  /**
   * A fault belongs to the moment at which it was pressed, though the figure may play on while it waits.
   * @param {string} line the command of a change
   */
  tryChange(line) {
    this.#triedAt = this.#figure.isRecorded() ? this.position : -1;
    this.#awaitTry(line);
  }

  /**
   * @param {string} line the command of the last try
   * @param {string[]} more what follows it
   */
  #awaitTry(line, ...more) {
    const position = this.#triedAt;
    this.isPanelOpen = true;
    this.leftTry = "";
    this.awaitedTry = line;
    if (this.isCued && this.status?.playing && !this.isCovered) this.#due ??= { cue: this.#cue, plays: false };
    this.#figure.whenAble(line, async () => {
      if (position >= 0) this.#engine?.seek(position);
      const isAccepted = await this.#figure.attempt([line, ...more]);
      if (!isAccepted && this.awaitedTry === line) this.awaitedTry = "";
    });
  }

  /** @param {string} line the command that opens the step at which the try parts from the scene */
  openParting(line) {
    if (this.awaitedTry) this.#awaitTry(this.awaitedTry, line);
    else this.#stepThrough(line);
  }

  /** Brings the scene back, and leaves the panel open. */
  closeTry() {
    if (this.awaitedTry) this.#figure.forgetWish();
    if (this.hasTry || this.awaitedTry && !this.#figure.isRecorded()) this.#engine?.stepThrough("again");
    this.awaitedTry = "";
  }

  /** Closes the panel for a reader who has read on. */
  #leaveTry() {
    if (this.hasOpenedSteps || !this.isPanelOpen) return;
    this.leftTry = this.awaitedTry || this.status?.try?.result?.line || "";
    this.isPanelOpen = false;
    this.closeTry();
  }

  /** Tells whether an action on the figure itself has been put off until its steps or its try have closed. */
  #closesStepsFor(/** @type {() => void} */ action) {
    if (!this.isCovered) return false;
    this.#afterSteps = action;
    if (this.hasTry) this.closeTry();
    else this.toggleSteps();
    return true;
  }

  /** @returns {Memory | null} */
  get memory() {
    const { status, choice, hold, visited } = this.#loan ??
      { status: this.figureStatus, choice: this.choice, hold: this.#hold, visited: this.found };
    return status && { status: { ...status, playing: false }, choice, usualChoice: this.#usualChoice,
      hold, visited: visited && visited.from <= visited.to ? visited : null };
  }

  /** The first engine then resumes from there. */
  recall(/** @type {Memory} */ memory) {
    this.played = this.#touched = true;
    this.status = memory.status;
    this.choice = memory.choice;
    this.#usualChoice = memory.usualChoice;
    this.#hold = memory.hold;
    this.#visited = memory.visited ?? this.#visited;
  }

  /** Its index, or -1. */
  get #firstDecision() {
    return this.figureStatus?.stops.findIndex(({ waits }) => waits) ?? this.#indexOf(this.#traits.waits[0]);
  }

  /** One that follows a decision appears at its stop. */
  get showsQuestion() {
    const first = this.#firstDecision;
    return this.#reachedQuestion || first < 0 || first >= this.#indexOf(this.#traits.question);
  }

  /** Whether an untouched scene has moves that its picture does not offer now. */
  get hasMovesAhead() {
    return !this.#touched && this.#firstDecision >= 0 && !this.waits && !this.#handle?.awaited &&
      !this.showsSteps && !this.hasTry;
  }

  /** The places whose findings are shown, or null. A handle has none until it has moved. */
  get found() {
    const { from, to } = this.#visited;
    return from < to || from === to && this.#handle?.form ? this.#visited : null;
  }

  /** Before a scene's climax, another value would change little. */
  get #showsOutcome() { return this.#traits.isScene || this.#handle?.form === "buttons"; }

  /** A recording reports the reader's value only when its take has arrived. */
  get #hasOtherValue() {
    return [this.choice, this.status?.control?.choice].some((line) => line && line !== this.#usualChoice);
  }

  /** The index of the last decision that has been passed, or -1. */
  get #lastDecision() {
    return this.status?.stops.findLastIndex(({ waits }, i) => waits && i < this.position) ?? -1;
  }

  get #offersOtherWay() { return this.#touched && this.hasEnded && !!this.status?.control?.byMoves; }

  /** It has played past its decisions for a reader who has made none, and who may now want to. */
  get #isShownOff() { return !this.#touched && (this.isCued || this.#traits.playsThrough); }

  /** The value that the reader has set, in words, while a cue has left the figure with another. */
  get replacedValue() {
    const own = this.#own?.control;
    if (!own || this.showsSteps || this.hasTry || own.choice === this.status?.control?.choice) return null;
    return own.positions[own.at]?.label ?? own.value ?? "";
  }

  /** Whether the button that takes back is what the figure now asks its reader to press. */
  get urgesTakeBack() {
    const hasPlayedThrough = this.#traits.playsThrough && (this.played || this.#traits.reduced) && this.hasEnded;
    return this.replacedValue !== null || this.#offersOtherWay || this.#isShownOff && hasPlayedThrough;
  }

  /** "Or else?" skips the decisions without a choice, if any has one. */
  get #takenBackTo() {
    const fork = this.status?.stops.findLastIndex(({ forks }) => forks) ?? -1;
    if (this.#offersOtherWay && fork >= 0) return fork;
    return Math.max(this.#isShownOff ? this.#firstDecision : this.#lastDecision, 0);
  }

  /** The text of the button that takes back: null without one, and empty while it cannot be used. */
  get takeBackKey() {
    if (this.showsSteps || this.hasTry) return null;
    if (this.#traits.isMachine) return "start-again";
    if (this.replacedValue !== null) return "own-value";
    if (!this.status?.stops.some(({ waits }) => waits)) return null;
    if (this.#lastDecision < 0) return "";
    if (this.#offersOtherWay) return "other-way";
    return this.#touched ? "take-back" : "try-it";
  }

  /**
   * Takes the engine's report, and tells whether to show it. One that is past the question is not shown.
   * @param {Report} status
   */
  hear(status) {
    const wasPlaying = !!this.#trail.figure?.playing;
    this.#trail.hear(this.status, status);
    if (isCovered(status)) {
      this.status = status;
      this.isPanelOpen ||= this.hasTry && !this.leftTry; // a link can open on one
      if (this.hasTry && !this.#figure.awaitsSteps()) this.awaitedTry = "";
      return true;
    }
    this.#interrupted ||= wasPlaying && !status.playing;
    if (this.#keepsResultBack(status) || this.#holdsForAnswer(status)) return false;
    const isWatched = this.played && !!this.status || this.#traits.reduced;
    this.status = status;
    if (this.#slid) this.choice = status.control?.choice ?? "";
    if (!this.choice) this.#usualChoice = status.control?.choice ?? "";
    this.#noteSeen(status, isWatched);
    const action = this.#afterSteps;
    this.#afterSteps = null;
    action?.();
    return true;
  }

  /** An engine opens at the still. In the book it goes to the start, or without motion to the first decision. */
  #keepsResultBack(/** @type {Report} */ { stops, position }) {
    const { inBook, isStepped, namesStep, reduced } = this.#traits;
    const decision = stops.findIndex(({ waits }) => waits);
    const opens = isStepped ? !this.status && !namesStep : inBook && !this.played;
    const keeps = opens && decision >= 0 && position > decision;
    if (keeps) this.#engine?.seek(reduced ? decision : 0);
    return keeps;
  }

  /** It opens at its question, and stops there if that is in view before the next stop is reached. */
  #holdsForAnswer(/** @type {Report} */ { stops, playing, position }) {
    const held = stops.findIndex(({ id }) => id === this.#hold);
    if (!this.#hold || held < 0) return false;
    const holds = playing ? Math.floor(position) === held && this.#figure.isQuestionInView()
      : !this.played && position > held;
    if (holds) this.#engine?.seek(held);
    else if (position >= held + 1) this.#hold = "";
    return holds;
  }

  /**
   * A value that is pressed counts once the picture has shown its outcome.
   * @param {Report} status
   * @param {boolean} isWatched false for the picture that it opens with, before it plays
   */
  #noteSeen({ position, control }, isWatched) {
    this.#reachedQuestion ||= isWatched && !this.isCued && position >= this.#indexOf(this.#traits.question);
    if (!control?.handle || control.handle.form && !(isWatched && this.#hasConcluded)) return;
    const { places, share = 0 } = control.handle;
    const place = Math.round(placesOnAxis * (places[control.at] ?? share));
    this.#visited = { from: Math.min(this.#visited.from, place), to: Math.max(this.#visited.to, place) };
  }

  /** Whether it has come to the outcome of its value. At the latest, that is its end. */
  get #hasConcluded() {
    const at = this.status?.stops.findIndex(({ concludes }) => concludes) ?? -1;
    return !this.status?.control?.isAwaited && (this.hasEnded || at >= 0 && this.position >= at);
  }

  /**
   * Plays up to its decision once in view, and waits while out of it.
   * @param {{seen: boolean, inView: boolean}} viewport whether any of it is seen, and whether enough is
   */
  follow({ seen, inView }) {
    if (this.#traits.isTask || this.showsSteps || this.hasTry) return;
    if (this.isCued && this.#interrupted) this.#due ??= { cue: this.#cue, plays: false }; // by the steps
    if (this.#due || this.isCued) {
      this.#takeCue(seen);
      return;
    }
    const resumes = this.#interrupted;
    if (this.status?.playing && !seen) {
      this.#interrupted = true;
      this.#pause();
    } else if (seen && inView && (resumes || !this.played && !this.#traits.reduced)) {
      this.played = true;
      this.#interrupted = false;
      this.#play({ fromStart: !resumes, waits: resumes ? this.#waits : !this.#traits.playsThrough });
    } else if (seen && inView && this.#isHeld && !this.#figure.isQuestionInView()) {
      this.#play({ waits: true });
    }
  }

  /** Whether it shows what its reader has made of it. */
  get isReaders() { return this.isCovered || this.#touched && !this.isCued; }

  /** Whether a paragraph has it, and not its reader. */
  get isCued() { return !!this.#loan; }

  /**
   * Notes the paragraph that is being read. The figure follows as soon as it can, and only the latest.
   * @param {Cue | null} cue null above the first one, where the figure is its reader's
   * @param {boolean} plays false if the reader has gone back, and has seen it come about
   */
  noteCue(cue, plays) {
    const { isMachine, isTask, isStepped } = this.#traits;
    if (isMachine || isTask || isStepped) return;
    this.#leaveTry();
    this.#due = cue || this.isCued ? { cue, plays } : null;
  }

  /**
   * It even closes the steps. Unless a paragraph has the figure, this is a press like any other.
   * @param {Cue} cue which the reader has asked for
   */
  askCue(cue) {
    if (this.#closesStepsFor(() => this.askCue(cue))) return;
    this.noteCue(cue, true);
    if (this.#due) this.#due.isPress = !this.isCued;
  }

  /** Whether its picture is that of a cue, with nothing over it and nothing more to do for one. */
  restsAt(/** @type {Cue} */ { stop, choice }) {
    const { status } = this;
    if (!status || status.playing || this.#due || this.isCovered || status.control?.isAwaited) return false;
    return status.stops[status.position]?.id === stop && (status.control?.choice ?? "") === (choice || this.#usualChoice);
  }

  #takeCue(/** @type {boolean} */ seen) {
    const { status } = this;
    if (!this.#due || !status || this.#figure.awaitsSteps()) return;
    const { cue, plays, isPress } = this.#due;
    this.#due = null;
    this.#cue = cue;
    if (!cue) {
      this.#giveBack();
      return;
    }
    if (!this.isCued) this.#keepOwnValue(status);
    this.#loan ??= { status: { ...status }, choice: this.choice, hold: this.#hold, visited: this.#visited,
      played: this.played, resumes: status.playing || this.#interrupted };
    if (isPress) this.#loan = null;
    const way = this.#wayInto(cue, plays && seen && !this.#traits.reduced);
    this.played = true;
    this.#interrupted = false;
    this.#hold = "";
    this.choice = cue.choice || this.#usualChoice;
    this.#engine?.playInto(way);
  }

  /** A cue is about to take the figure from its reader. */
  #keepOwnValue(/** @type {Report} */ status) {
    if (this.replacedValue !== null) return;
    const playing = status.playing || this.#interrupted;
    this.#own = status.position > this.#ownPast ? { ...status, playing } : null;
  }

  /**
   * Notes that the reader sets a value.
   * @param {number} past the position of the move that does so, before which the picture does not have it
   */
  #chooses(past = -1) {
    this.#ownPast = past;
    this.#own = null;
  }

  /** What was under way plays on. */
  #returnToOwn(/** @type {Report} */ own) {
    const choice = own.control?.choice ?? "";
    this.act(() => {
      this.#own = null;
      if (own.playing) {
        this.#showAt(choice, { stop: own.stops[Math.floor(own.position)].id, play: resuming });
        return;
      }
      this.choice = choice;
      this.#engine?.returnTo(choice, own);
    });
  }

  /** Notes that the reader's action changes the value, without choosing one. What a cue has replaced stays on offer. */
  #dropsOwnValue() {
    if (this.replacedValue === null) this.#chooses(Infinity);
  }

  #showUsual(/** @type {import("./engine.js").From} */ from) {
    this.#dropsOwnValue();
    this.#showAt(this.#usualChoice, from);
  }

  /** The command of a value, unless the figure has it or is getting it. */
  #changeTo(/** @type {string} */ choice) {
    const wanted = choice || this.#usualChoice;
    return wanted === (this.choice || this.#usualChoice) ? "" : wanted;
  }

  /**
   * It goes on from where it is, if that lies on the cue's way. Otherwise it begins at the cue's start,
   * or at the stop before.
   * @param {Cue} cue
   * @param {boolean} plays
   * @returns {import("./engine.js").Way}
   */
  #wayInto({ stop, from, choice: wanted }, plays) {
    const choice = this.#changeTo(wanted);
    const target = this.#indexOf(stop);
    const start = from || this.#figure.stops()?.[target - 1] || stop;
    const isThere = !choice && this.position === target;
    const isOnWay = !choice && this.position < target && this.position >= this.#indexOf(from);
    if (!plays || isThere || start === stop) return { choice, from: stop, to: "" };
    return { choice, from: isOnWay ? "" : start, to: stop };
  }

  #giveBack() {
    const loan = this.#loan;
    if (!loan) return;
    const choice = this.#changeTo(loan.choice);
    this.#loan = null;
    this.choice = loan.choice;
    this.played = loan.played;
    this.#hold = loan.hold;
    this.#visited = loan.visited;
    this.#interrupted = loan.resumes;
    this.status = { ...loan.status, playing: false };
    this.#engine?.returnTo(choice, loan.status);
  }

  get #restsAtQuestion() {
    return this.played && !!this.#hold && !this.status?.playing && this.position === this.#indexOf(this.#hold);
  }

  /** Only its question keeps it from playing on. */
  get #isHeld() { return this.#restsAtQuestion && !this.waits; }

  /** The next engine goes on with what the last one was playing. */
  engineClosed() {
    if (this.isCued) this.#due ??= { cue: this.#cue, plays: false };
    if (!this.status?.playing) return;
    this.status.playing = false;
    this.#interrupted ||= !this.showsSteps;
  }

  /**
   * Whether the simulator is fetched before the reader asks for it. A slow link needs that most.
   * @param {{savesData: boolean, hasActed: boolean}} reader
   * @param {{seen: boolean, preloads: boolean, awaitsRecording: boolean}} page whether it shows this
   *   figure, wants the simulator for scenes too, and waits for the recording of any figure
   */
  fetchesSimulator({ savesData, hasActed }, { seen, preloads, awaitsRecording }) {
    if (savesData) return false;
    const { isMachine } = this.#traits;
    return isMachine && seen || (isMachine || preloads) && hasActed && !awaitsRecording;
  }

  get #hasCards() { return !!this.status?.offer?.machine?.game; }

  /** The end of a machine's recording is no pause. An untouched game starts afresh. */
  simulatorArrived() {
    this.played &&= this.#touched;
    if (this.#hasCards && !this.#touched) this.status = null;
  }

  /** Notes that the reader has taken over, and does what they asked. Steps and tries leave the figure untouched. */
  act(/** @type {() => void} */ action) {
    if (this.#figure.hasFailed()) return;
    if (!this.isCovered) {
      this.played = this.#touched = true;
      this.#interrupted = false;
      this.#hold = "";
      this.#loan = this.#due = null;
    }
    this.#figure.whenReady(action);
  }

  /**
   * Gives the reader's commands to the simulator.
   * @param {string[]} lines
   * @param {() => void} accepted
   */
  simulate(lines, accepted = () => {}) {
    if (this.#closesStepsFor(() => this.simulate(lines, accepted))) return;
    this.#figure.askSimulator();
    this.act(async () => {
      if (await this.#figure.attempt(lines)) accepted();
    });
  }

  /** Whether it has been halted on its way to a decision, which is then still the reader's. */
  get #isOnWayToDecision() {
    return this.#waits && !this.waits &&
      !!this.status?.stops.some(({ waits }, i) => waits && i > this.position);
  }

  /** From a decision or the end, the play button goes through, and makes the usual choices. */
  toggle() {
    this.act(() => {
      const { status } = this;
      const offersChoice = status?.offer?.moves?.some((move) => move.choice);
      const resets = status && offersChoice && this.#hasOtherValue;
      if (status?.playing) this.#pause();
      else if (resets) this.#showUsual({ stop: status.stop, play: {} });
      else this.#play({ waits: this.#isOnWayToDecision });
    });
  }

  /** Whether a tap on the picture would finish the present stop. */
  get canHurry() { return !!this.status?.playing && !this.status.endless && !this.#traits.isTask; }

  /** It is no decision, so the figure goes on as it would have, and still asks its question. */
  hurry() {
    if (this.canHurry) this.#engine?.next();
  }

  /**
   * Shows what the question is about, and leaves every move to the reader. It is about the figure's own
   * value, so one that the reader has set with the control is dropped.
   * @param {boolean} again even if the figure has ended, or waits for a move at its question
   */
  playOn(again) {
    if (this.#closesStepsFor(() => this.playOn(again))) return;
    const { question } = this.#traits;
    const rewinds = !this.status || again && this.hasEnded;
    this.act(() => {
      const play = { waits: !this.#handle?.awaited };
      if (this.#hasOtherValue && !this.status?.control?.byMoves) {
        this.#showUsual({ stop: question, play });
        return;
      }
      const at = this.#indexOf(question);
      const leaves = again && this.status?.stops[at]?.waits && (rewinds || this.position === at);
      if (rewinds || leaves) this.#seek(Math.max(at, 0));
      if (!this.hasEnded) this.#play({ ...play, leaves });
    });
  }

  /**
   * Like act, but a question about what follows still gets its turn.
   * @param {{choice?: string, position?: number}} decision
   * @param {() => void} action
   */
  #decide({ choice = this.#usualChoice, position = this.position }, action) {
    const hold = this.#indexOf(this.#hold) > position && choice === this.#usualChoice ? this.#hold : "";
    this.act(() => {
      this.#hold = hold;
      action();
    });
  }

  /** The keyboard cannot wait for a move to appear. */
  goToFirstMove() {
    const position = this.#firstDecision;
    this.#decide({ position }, () => this.#seek(position));
  }

  move(/** @type {import("./engine.js").Move} */ move) {
    if (move.unavailable) return;
    if (this.showsSteps) {
      this.#stepThrough(move.line);
      return;
    }
    if (this.#traits.isMachine) this.#figure.askSimulator();
    this.#decide({ choice: move.choice }, () => {
      this.#waits = true;
      if (move.choice) this.#chooses(this.position);
      this.choice = move.choice ?? this.choice;
      this.#engine?.move(move);
    });
  }

  /** Closes a sheet of the steps, the steps or the panel, and tells whether one was open. */
  escape() {
    if (this.isPanelOpen && this.offersTry) {
      this.togglePanel();
      return true;
    }
    const line = this.status?.offer?.steps?.escape;
    if (line) this.#stepThrough(line);
    return !!line;
  }

  takeBack() {
    const { isMachine, reduced } = this.#traits;
    if (this.#own && this.replacedValue !== null) {
      this.#returnToOwn(this.#own);
    } else if (!isMachine) {
      const decision = this.#takenBackTo;
      this.act(() => this.#seek(decision));
    } else if (this.#figure.isRecorded() && !this.#hasCards) {
      this.act(() => reduced ? this.#seek(0) : this.#play({ fromStart: true }));
    } else {
      this.simulate(["begin", reduced ? "pause" : "play"]);
    }
  }

  /**
   * A value that is pressed plays its consequence.
   * @param {string} line the command of a listed value
   */
  choose(line) {
    const { form, preview } = this.#handle ?? {};
    this.#chooses();
    if (!form || !preview) {
      this.act(() => this.#showAt(line));
      return;
    }
    const here = { stop: this.#figure.stops()?.[Math.ceil(this.position)] ?? "", play: { waits: true } };
    const from = this.#hasMoveUpTo(preview) ? here : { stop: preview, play: resuming };
    this.#decide({ choice: line }, () => this.#showAt(line, from));
  }

  /** Whether playing on from a stop would make a move that the reader has not made. */
  #hasMoveUpTo(/** @type {string} */ stop) {
    const ahead = this.status?.stops.slice(Math.ceil(this.position), this.#indexOf(stop) + 1) ?? [];
    return !this.#handle?.awaited && ahead.some(({ waits }) => waits);
  }

  /** @param {string} line the command of an arrow, which shows what it would do */
  preview(line) {
    this.#dropsOwnValue();
    this.act(() => this.#showAt(line, { stop: this.#handle?.preview ?? "" }));
  }

  /**
   * @param {string} line the command of a listed value
   * @param {import("./engine.js").From} [from]
   */
  #showAt(line, from) {
    this.choice = line;
    this.#waits = !from?.play || !!from.play.waits;
    this.#engine?.choose(line, !!from || this.#showsOutcome, from);
  }

  /** @param {number} share of the handle's axis */
  slide(share) {
    this.act(() => {
      this.#chooses();
      this.#slid = this.#waits = true;
      if (this.status) this.status.playing = false;
      this.#engine?.slide?.(share, this.#showsOutcome);
    });
  }

  /** @param {string} text a value of the control */
  type(text) {
    const line = `set ${this.#traits.typed}=(${text.trim().replace(/\s+/g, " ")})`;
    this.simulate(["pause", line, ...this.#showsOutcome ? ["end"] : []], () => {
      this.#chooses();
      this.choice = line;
    });
  }

  /**
   * @param {string} line
   * @param {() => void} accepted
   */
  moveInTask(line, accepted) {
    this.simulate([line], () => {
      this.moves.push(line);
      accepted();
    });
  }

  startTaskAgain() { this.simulate(this.moves.map(() => "undo"), () => { this.moves = []; }); }

  /** @param {number} share of the range */
  scrub(share) {
    if (this.#hasCards) {
      this.#figure.askSimulator();
      this.act(() => this.#engine?.drag?.([`machine share=${share.toFixed(4)}`]));
      return;
    }
    this.act(() => {
      const count = this.status?.stops.length ?? 0;
      const position = share * (count - 1);
      const snaps = Math.abs(position - Math.round(position)) < snapsWithin * count;
      this.#seek(snaps || this.showsSteps ? Math.round(position) : position);
    });
  }

  /** Tells whether there is a stop in that direction. */
  step(/** @type {number} */ by) {
    if (this.#hasCards) {
      if (Number.isFinite(by)) this.simulate([by > 0 ? "machine forward" : "machine back"]);
      else this.scrub(by > 0 ? 1 : 0);
      return true;
    }
    if (by === -1 && this.shownStep === 0 && this.status?.offer?.steps?.isBranch) {
      this.#stepThrough("steps back");
      return true;
    }
    const round = by > 0 ? Math.floor : Math.ceil;
    const origin = () => this.showsSteps ? this.shownStep : round(this.position);
    const target = () => Math.min(Math.max(origin() + by, 0), this.#lastPosition);
    if (target() === this.position && target() === origin()) return false;
    const plays = this.showsSteps && !this.#traits.reduced && Math.abs(by) === 1;
    this.act(() => plays ? this.#playStep(target()) : this.#seek(target()));
    return true;
  }

  /** Every press counts: it first finishes a step that is under way. */
  #playStep(/** @type {number} */ target) {
    const from = this.shownStep;
    if (this.status?.playing) this.#seek(from);
    if (!this.status || target === from) return;
    this.#isReturning = target < from;
    this.status.playing = true; // the next press may come before the next report
    if (target > from) this.#engine?.next();
    else this.#engine?.previous();
  }

  /**
   * The next stop is played, so that the reader sees how it comes about; any other is opened.
   * @param {string} stop
   * @param {() => void} refuse is called if the figure has no such stop
   */
  go(stop, refuse) {
    if (this.#closesStepsFor(() => this.go(stop, refuse))) return;
    this.act(() => {
      const index = this.#indexOf(stop);
      if (index < 0) refuse();
      else if (index === this.position + 1 && !this.status?.playing) this.#engine?.next();
      else this.#seek(index);
    });
  }

  #play(/** @type {import("./engine.js").Play} */ how) {
    const { status } = this;
    if (!status || status.stops.length < 2 && !status.endless) return;
    status.playing = true;
    this.#waits = !!how.waits;
    this.#engine?.play(how);
  }

  #pause() {
    if (this.status) this.status.playing = false;
    this.#engine?.pause();
  }

  #seek(/** @type {number} */ position) {
    if (!this.status?.stops.length) return;
    this.#waits = true;
    Object.assign(this.status, { position, playing: false }); // the next key may come before the next report
    this.#engine?.seek(position);
  }
}
