// Finds the recording that shows a link on the page of a scene; see publish/site/scene_recordings.go.
import { Link } from "./fragment.js";
import { postKey } from "./post.js";

/**
 * @typedef {{markup: string, values: Record<string, string>}} RecordedScene
 * @typedef {{figure: Element, value: string}} Recording value is the command that sets its control, or empty
 */

/** On a network that hangs, the simulator may be kept on the device. In milliseconds. */
const patience = 8000;

/** These keys choose a moment or a look, and not what is played. */
const otherKeys = ["at", "ui", "lines", "lang", "theme", "motion", "route", postKey];

/** @param {Link} link */
const playedBy = (link) => JSON.stringify([...link.without(...otherKeys)].sort());

/**
 * @param {string} url of the lesson's list
 * @param {Link} link which names its scene
 * @returns {Promise<Recording | null>} null if only the simulator can show it, or the list did not come
 */
export async function findRecording(url, link) {
  /** @type {RecordedScene[]} */
  const list = await fetch(url, { signal: AbortSignal.timeout(patience) })
    .then((response) => response.ok ? response.json() : []).catch(() => []);
  for (const { markup, values } of list) {
    const shown = Object.keys(values).find((keys) => playedBy(new Link(keys)) === playedBy(link));
    const template = Object.assign(document.createElement("template"), { innerHTML: markup });
    const figure = template.content.querySelector("highwater-figure");
    const stops = figure?.getAttribute("stops")?.split(" ") ?? [];
    if (shown && figure && stops.includes(link.get("at") ?? stops[0])) return { figure, value: values[shown] };
  }
  return null;
}
