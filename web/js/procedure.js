// A procedure in an answer. It is folded, so that the answer is read first.
import { el, rich } from "./dom.js";

/**
 * @typedef {{text: string, commands?: string[]}} Step
 * @typedef {{kind: string, title: string, steps: Step[]}} Stage
 * @typedef {{name: string, title: string, when: string, basis: string, stages: Stage[],
 *   scene?: {label: string, link: string}}} Procedure
 */

/** @param {Stage} stage */
function stageOf({ kind, title, steps }) {
  const items = steps.map(({ text, commands = [] }) =>
    el("li", {}, rich(text), commands.map((command) => el("pre", {}, command))));
  return el("div", { class: "procedure-stage", "data-kind": kind },
    el("p", {}, rich(title)), el(kind === "steps" && steps.length > 1 ? "ol" : "ul", {}, items));
}

/**
 * @param {Procedure} procedure
 * @param {(link: string) => string} sceneAddress
 */
export function procedureOf({ name, title, when, basis, stages, scene }, sceneAddress) {
  return el("details", { class: "procedure", "data-procedure": name },
    el("summary", {}, el("strong", {}, title), " ", el("span", { class: "procedure-basis" }, basis)),
    el("p", {}, rich(when)), stages.map(stageOf),
    scene ? el("p", {}, el("a", { href: sceneAddress(scene.link) }, scene.label)) : null);
}
