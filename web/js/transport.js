// The strip under the stage: buttons, the playhead and the speed. The range input is the playhead;
// what the canvas shows moves the same one.
import { $, el, icon, part, text } from "./dom.js";
import { say } from "./program.js";

export const icons = {
  start: "M4 4h2v12H4zM17 4v12L7 10z",
  back: "M12 4l1.5 1.5L9 10l4.5 4.5L12 16l-6-6z",
  play: "M6 3.5v13L17 10z",
  pause: "M5 4h3.5v12H5zM11.5 4H15v12h-3.5z",
  forward: "M8 4l6 6-6 6-1.5-1.5L11 10 6.5 5.5z",
  before: "M13 3l2 2-5 5 5 5-2 2-7-7z",
  after: "M7 3l7 7-7 7-2-2 5-5-5-5z",
  end: "M14 4h2v12h-2zM3 4v12l10-6z",
};

export function control(c, attrs = {}, ...inside) {
  const words = c.off && c.reason ? `${c.label}: ${c.reason}` : c.label;
  return el("button", {
    type: "button", "data-key": c.id, "data-say": c.line, "aria-disabled": c.off ? "true" : null,
    title: c.keys ? `${words} (${c.keys})` : words, ...attrs,
  }, ...inside);
}

let dragging = false;

export function wire() {
  const range = $("playhead");
  range.addEventListener("input", () => say(`seek beat=${Number(range.value).toFixed(3)}`));
  range.addEventListener("pointerdown", () => { dragging = true; });
  for (const type of ["pointerup", "pointercancel", "change", "blur"]) {
    range.addEventListener(type, () => { dragging = false; });
  }
  $("speed").addEventListener("change", (e) => say(e.target.value));
}

// scrubbing tells that the playhead is being moved by hand, which the range input itself
// announces.
export const scrubbing = () => dragging || document.activeElement === $("playhead");

export function transport(s) {
  part($("buttons"), [s.navigation, s.transport], ([[prev, next], [start, back, play, ...rest]]) => {
    const labelled = (c) => control(c, { class: `nav ${c.id}` }, c.label);
    // One key for play and pause: whoever pressed the one has the focus on the other.
    const round = (c) =>
      control(c, { class: c.id, "aria-label": c.label, "data-key": c.line }, icon(icons[c.id] ?? ""));
    return [labelled(prev), round(play), labelled(next), [start, back, ...rest].map(round)];
  });
  $("undo").setAttribute("aria-disabled", String(!s.canUndo));
  part($("speed"), s.speeds, (list) => list.map((c) =>
    el("option", { value: c.line, selected: c.on }, c.short || c.label)));
  const range = $("playhead");
  range.disabled = s.beats <= 0;
  range.max = String(s.beats);
  if (!dragging) range.value = String(s.beat);
  range.setAttribute("aria-valuetext", s.valueText);
  const share = s.beats > 0 ? s.beat / s.beats : 0;
  $("track").style.setProperty("--share", String(share));
  const at = (beat, attrs, ...inside) => {
    const e = el("span", attrs, ...inside);
    e.style.setProperty("--at", String(s.beats > 0 ? beat / s.beats : 0));
    return e;
  };
  part($("ticks"), [s.stops.map((p) => [p.beat, p.passed]), s.chosen, s.beats], () => [
    s.stops.map((p) => at(p.beat, { class: p.passed ? "passed" : null })),
    (s.chosen ?? []).map((beat) => at(beat, { class: "event" })),
  ]);
  if (!s.playing) part($("lanes"), [s.lanes, s.beats], () => (s.lanes ?? []).map((l) => lane(l, at)));
  text($("clock"), s.clock);
}

// lane is the life of one node under the timeline. What lies ahead of the playhead is not shown.
function lane(l, at) {
  return el("div", { class: "lane" }, el("b", {}, l.name), el("div", {},
    (l.spans ?? []).map((p) => {
      const e = at(p.from, { class: `span ${p.tone}` }, p.label);
      e.style.setProperty("--to", String(at(p.to).style.getPropertyValue("--at")));
      return e;
    }),
    (l.marks ?? []).map((m) => at(m.at, { class: `mark ${m.tone}` }))));
}
