// What stands under the headline of a cause's card: the scene, the check and the remedy.
// ops/symptom decides all that it says.
import { linesOf, sceneAddress } from "./answer.js";
import { el, part, rich, setAttribute } from "./dom.js";
import { noticeUpdate } from "./late-failure.js";
import { language, t } from "./say.js";

/**
 * @typedef {import("./answer.js").Part} Part
 * @typedef {{name: string, note: string, own?: import("./answer.js").Scene}} Figure
 * @typedef {{check: string, command: string, remedy?: Part}} Diagnosis
 */

/**
 * Puts the recorded figure of a scene in its place, or else a button that tries again.
 * @param {string} name
 * @param {HTMLElement} place
 */
async function showRecording(name, place) {
  const { root } = document.documentElement.dataset;
  const address = new URL(`${root}figures/${name}.${language()}.html`, location.href);
  const response = await fetch(address).catch(() => Response.error());
  if (!response.ok) {
    place.replaceChildren(el("button", { type: "button", onclick: () => showRecording(name, place) },
      t("box-scene-failed")));
    noticeUpdate();
    return;
  }
  const { body } = new DOMParser().parseFromString(await response.text(), "text/html");
  for (const image of body.querySelectorAll("img, source")) {
    const attribute = image.localName === "img" ? "src" : "srcset";
    image.setAttribute(attribute, new URL(image.getAttribute(attribute) ?? "", address).href);
  }
  place.replaceChildren(...body.children);
}

/** No line ends inside an option. */
const commandOf = (/** @type {string} */ command) =>
  el("pre", {}, command.split(" ").map((word, i) => [i ? " " : null, el("span", {}, word)]));

/**
 * A button, and the content that it shows under itself.
 * @param {string} label
 * @param {unknown} content
 */
export function foldOf(label, content) {
  const body = el("div", { class: "diagnosis-unfolded", hidden: true }, content);
  const control = el("button", { type: "button", class: "diagnosis-fold", "aria-expanded": "false", onclick() {
    body.hidden = !body.hidden;
    setAttribute(control, "aria-expanded", String(!body.hidden));
    body.scrollIntoView({ block: "nearest" });
  } }, label);
  return [control, body];
}

/** @param {Diagnosis} diagnosis */
function stepsOf({ check, command, remedy }) {
  return [el("h3", {}, t("box-check"), command ? el("small", {}, t("box-check-reads")) : null),
    command ? commandOf(command) : null, el("p", {}, rich(check)), remedy && foldOf(t("box-remedy"), linesOf(remedy))];
}

export class DiagnosisView {
  #picture = el("div");
  #note = el("p", { class: "answer-small" });
  #steps = el("div", { class: "diagnosis-steps" });
  root = el("div", { class: "diagnosis" }, this.#note, this.#picture, this.#steps);

  /**
   * @param {Diagnosis | undefined} diagnosis
   * @param {Figure | undefined} figure
   */
  show(diagnosis, figure) {
    part(this.#picture, figure?.name ?? "", () => {
      if (!figure) return null;
      const place = el("div", { class: "diagnosis-scene" });
      showRecording(figure.name, place);
      return place;
    });
    part(this.#note, figure ?? "", () => figure && [rich(figure.note), " ",
      figure.own && el("a", { href: sceneAddress(figure.own.link) }, figure.own.label)]);
    part(this.#steps, diagnosis ?? "", () => diagnosis && stepsOf(diagnosis));
  }
}
