// Plays rules.txt, which describes its own format, with the page's rules.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { choiceLines, playLines, positionLine, returnLines, slideLines, wayLines } from "../../embed/commands.js";
import { Rules } from "../../embed/rules.js";
import "./announcer.test.mjs"; // the rules that the window does not have
import "./migrate.test.mjs";

const beatsPerStop = 10;
const ignore = () => {};

/** Reads words such as "at=b playing". */
const wordsOf = (text) => Object.fromEntries(text.split(" ").map((word) => [...word.split("="), true]));

function reportOf(traits, { at = "a", n = "2", beyond, playing, choices, opened, branch, arriving, offers, tried }) {
  const ids = [...traits.still || traits.machine ? "a" : "abcde"];
  return {
    stops: ids.map((id, i) => ({ id, beat: i * beatsPerStop, waits: traits.waits?.includes(id),
      forks: traits.forks?.includes(id), concludes: traits.concludes === id,
      action: traits.actions?.includes(id) ? `towards ${id}` : "" })),
    stop: at, position: ids.indexOf(at) + (beyond ? 0.5 : 0), playing, endless: traits.machine,
    control: { choice: `set n=${n}`, at: n - 1, positions: [..."123"].map((label) => ({ label, line: `set n=${label}` })),
      byMoves: traits["by-moves"], isAwaited: arriving,
      handle: { form: traits.form, preview: traits.preview, awaited: traits.awaited, places: [0, 0.5, 1] } },
    try: tried ? { result: { line: `again ${tried}` } } : offers && {},
    offer: { moves: choices ? [{ choice: "set n=3" }] : [],
      machine: traits.cards && { game: {} }, steps: opened && { closes: true, escape: "steps off", isBranch: branch } },
  };
}

/** Returns the rules of a figure whose commands go to the function run. */
function open(traits, run) {
  const first = reportOf(traits, {});
  const engine = {
    play: (how) => run(...playLines(first, how)),
    seek: (position) => run(positionLine(first, position)),
    choose: (...choice) => run(...choiceLines(...choice)),
    slide: (...drag) => run(...slideLines(...drag)),
    playInto: (way) => run(...wayLines(way)),
    returnTo: (...moment) => run(...returnLines(...moment)),
    drag: (lines) => run(...lines),
    move: ({ line }) => run(line),
    stepThrough: run,
    offerTries: () => run("again offers"),
    pause: () => run("pause"),
    next: () => run("next"),
    previous: () => run("prev"),
  };
  const rules = new Rules({
    traits: () => ({ isScene: traits.scene, isMachine: traits.machine, isTask: traits.task,
      isStepped: traits.steps, inBook: traits.book, playsThrough: traits.through,
      reduced: traits.reduced, question: traits.asks, typed: "n" }),
    stops: () => first.stops.map(({ id }) => id),
    engine: () => engine,
    isRecorded: () => false,
    isQuestionInView: () => !traits.below,
    awaitsSteps: () => false,
    hasFailed: () => false,
    whenReady: (action) => action(),
    whenAble: (_, action) => action(),
    askSimulator: ignore,
    forgetWish: ignore,
    attempt: async (lines) => {
      run(...lines);
      return true;
    },
  }, traits.asks ?? "");
  rules.hear(first);
  return rules;
}

/** Reads "b>d n=3". */
function cueOf(text) {
  const [range, value] = text.split(" ");
  const [stop, from = ""] = range.split(">").reverse();
  return { stop, from, choice: value ? `set ${value}` : "" };
}

/** Does something to the rules, and lets the page bring the figure up to date. */
const inView = (rules, change) => (argument) => {
  change(argument);
  rules.follow({ seen: true, inView: true });
};

const actionsOf = (rules, run, traits) => ({
  "": ignore,
  arrive: () => rules.follow({ seen: true, inView: true }),
  leave: () => rules.follow({ seen: false, inView: false }),
  toggle: () => rules.toggle(),
  answer: () => rules.playOn(false),
  show: () => rules.playOn(true),
  tab: () => rules.hasMovesAhead && rules.goToFirstMove(),
  line: () => run(rules.lineWith((stop) => stop === traits.silent ? "" : stop)),
  read: inView(rules, (cue) => rules.noteCue(cueOf(cue), true)),
  reread: inView(rules, (cue) => rules.noteCue(cueOf(cue), false)),
  "read-invitation": inView(rules, () => rules.noteCue(null, false)),
  "press-term": inView(rules, (cue) => rules.askCue(cueOf(cue))),
  urged: () => rules.urgesTakeBack && run("urged"),
  replaced: () => rules.replacedValue && run(rules.replacedValue),
  offer: () => run(...rules.isPanelOpen && rules.offersTry ? ["panel"] : [], ...rules.leftTry ? ["return"] : []),
  panel: () => rules.togglePanel(),
  try: (change) => rules.tryChange(`again ${change}`),
  "close-try": () => rules.closeTry(),
  pointer: () => rules.pointsToQuestion && run("question-below"),
  steps: () => rules.toggleSteps(),
  question: () => rules.showsQuestion && run("shown"),
  verdict: () => rules.hasEnded && run("due"),
  found: () => rules.found && run(`${rules.found.from}..${rules.found.to}`),
  move: (n) => rules.move({ line: "move m", choice: n ? `set n=${n}` : undefined }),
  "greyed-move": () => rules.move({ line: "move m", unavailable: true }),
  "take-back": () => rules.takeBack(),
  "task-move": () => rules.moveInTask("move m", ignore),
  "task-again": () => rules.startTaskAgain(),
  choose: (n) => rules.choose(`set n=${n}`),
  point: (n) => rules.preview(`set n=${n}`),
  press: (n) => rules.choose(`set n=${n}`),
  slide: (share) => rules.slide(Number(share)),
  tap: () => rules.hurry(),
  type: (text) => rules.type(text),
  step: (by) => rules.step(Number(by)),
  scrub: (share) => rules.scrub(Number(share)),
  go: (stop) => rules.go(stop, ignore),
  button: () => rules.takeBackKey === null || run(rules.takeBackKey || "disabled"),
  escape: () => rules.escape(),
  preload: (_, { "save-data": savesData, acted, seen, chapter, recording }) => rules.fetchesSimulator(
    { savesData, hasActed: acted }, { seen, preloads: chapter, awaitsRecording: recording }) && run("fetch"),
});

const table = readFileSync(new URL("rules.txt", import.meta.url), "utf8");
for (const rule of table.trim().split("\n\n").slice(1)) {
  const [heading, ...rows] = rule.split("\n");
  test(heading, async () => {
    const traits = wordsOf(heading.match(/\[(.*)]/)[1]);
    const commands = [];
    const run = (...lines) => commands.push(...lines);
    const rules = open(traits, run);
    for (const row of rows) {
      const [report, action, want] = row.split("|").map((cell) => cell.trim());
      const [, verb, argument] = action.match(/(\S*) ?(.*)/);
      if (report) traits.below = wordsOf(report).below;
      if (report) rules.hear(reportOf(traits, wordsOf(report)));
      await actionsOf(rules, run, traits)[verb](argument, wordsOf(report));
      assert.equal(commands.splice(0).join("; "), want, row);
    }
  });
}
