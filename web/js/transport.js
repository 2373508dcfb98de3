// The strip under the stage: buttons, the playhead and the tools. The range input is the playhead;
// what the canvas shows moves the same one.
import { hasMachineBar, showBoard, wireBoard } from "./board.js";
import { $, el, icon, part, setAttribute, text } from "./dom.js";
import { say } from "./program.js";

const icons = {
  play: "M6 3.5v13L17 10z",
  skip: "M5 4l9 6-9 6zM14 4h2v12h-2z",
  pause: "M5 4h3.5v12H5zM11.5 4H15v12h-3.5z",
};

export function control(c, attrs = {}, ...inside) {
  const words = c.off && c.reason ? `${c.label}: ${c.reason}` : c.label;
  return el("button", {
    type: "button", "data-key": c.id, "data-say": c.line, "aria-disabled": c.off ? "true" : null,
    title: c.keys ? `${words} (${c.keys})` : words, ...attrs,
  }, ...inside);
}

let dragging = false;
let stops = [];

// While reading, the timeline has the stops at equal distances, and the playhead snaps to them.
const reading = () => document.documentElement.dataset.mode === "reading" && stops.length > 1;

// stopPosition counts a beat in stops: 1.5 is halfway from the second to the third.
function stopPosition(beat) {
  const i = stops.findLastIndex((stop) => stop.beat <= beat);
  if (i < 0 || i === stops.length - 1) return Math.max(i, 0);
  return i + (beat - stops[i].beat) / (stops[i + 1].beat - stops[i].beat);
}

export function wire() {
  const range = $("playhead");
  wireBoard();
  range.addEventListener("input", () => {
    if (hasMachineBar()) return;
    if (!reading()) return say(`seek beat=${Number(range.value).toFixed(3)}`);
    range.value = String(Math.round(range.value));
    say(stops[range.value].line);
  });
  range.addEventListener("pointerdown", () => { dragging = true; });
  for (const type of ["pointerup", "pointercancel", "change", "blur"]) {
    range.addEventListener(type, () => { dragging = false; });
  }
}

// scrubbing tells that the playhead is being moved by hand, which the range input itself
// announces.
export const scrubbing = () => dragging || document.activeElement === $("playhead");

export const dragged = () => dragging;

// at makes a mark at a share of the timeline.
function at(share, attrs, ...inside) {
  const e = el("span", attrs, ...inside);
  e.style.setProperty("--at", String(share));
  return e;
}

// navigation writes the buttons, the timeline and the way back to reading.
export function navigation(s) {
  part($("buttons"), [s.navigation, s.transport], ([labelled, [, , play]]) => [
    // One key for play and pause: whoever pressed the one has the focus on the other.
    play && control(play, { class: play.id, "aria-label": play.label, "data-key": play.line },
      icon(icons[play.id])),
    // A stop that names what Next does gives it a short label, which is shown.
    labelled.map((c) => control(c, { class: `nav ${c.id}` },
      el("span", { class: c.short ? null : "unseen" }, c.label), icon(icons.skip))),
  ]);
  $("experiment").setAttribute("aria-disabled", String(s.experiment.off));
  text($("experiment-label"), s.experiment.label);

  $("menu-picture").hidden = !s.picture;
  setAttribute($("menu-picture"), "aria-pressed", String(!!s.picture?.on));
  text($("menu-picture"), s.picture?.label ?? "");

  showBoard(s.board);
  if (hasMachineBar()) return;
  stops = s.stops.filter((stop) => !stop.aside);
  const [length, position] = reading() ? [stops.length - 1, stopPosition] : [s.beats, (beat) => beat];
  const share = (beat) => length > 0 ? position(beat) / length : 0;
  const range = $("playhead");
  range.disabled = length <= 0;
  range.max = String(length);
  if (!dragging) range.value = String(position(s.beat));
  range.setAttribute("aria-valuetext", s.valueText);
  $("track").style.setProperty("--share", String(share(s.beat)));
  part($("ticks"), [stops.map((p) => [p.beat, p.passed]), s.chosen, length], () => [
    stops.map((p) => at(share(p.beat), { class: p.passed ? "passed" : null })),
    (s.chosen ?? []).map((beat) => at(share(beat), { class: "event" })),
  ]);
}

// transport writes the controls for experiments.
export function transport(s) {
  $("undo").setAttribute("aria-disabled", String(!s.canUndo));
  if (!s.playing) {
    part($("lanes"), [s.lanes, s.beats], () => (s.lanes ?? []).map((l) => lane(l, s.beats || 1)));
  }
  text($("clock"), s.clock);
}

// lane is the life of one node under the timeline. What lies ahead of the playhead is not shown.
function lane(l, beats) {
  return el("div", { class: "lane" }, el("b", {}, l.name), el("div", {},
    (l.spans ?? []).map((p) => {
      const e = at(p.from / beats, { class: `span ${p.tone}` }, p.label);
      e.style.setProperty("--to", String(p.to / beats));
      return e;
    }),
    (l.marks ?? []).map((m) => at(m.at / beats, { class: `mark ${m.tone}` }))));
}
