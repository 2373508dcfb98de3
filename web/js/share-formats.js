// The texts that the Share dialog offers for a moment.
import { Link } from "./fragment.js";
import { openedFiles } from "./lesson-file.js";
import { historyID } from "./link.js";
import { sandboxPage } from "./way.js";
import { escapeHTML, snippet } from "./snippet.js";

/**
 * The part of the player's status that describes a moment.
 * @typedef {object} Moment
 * @property {string} link
 * @property {string} lang
 * @property {string} lesson
 * @property {string} title
 * @property {string} caption
 * @property {string} clock
 * @property {object} [incident]
 * @property {object} [history] it has lines
 * @property {object} [turn] it is one of "Step by step"
 * @property {object} [question]
 * @property {string} [heading] it is advice
 * @property {string} [task]
 * @property {string} themeName
 * @property {string} variant
 * @property {{id: string}[]} variants
 * @property {string} stop
 * @property {number} stopIndex
 * @property {{id: string, title: string}[]} stops
 */

const site = document.documentElement.dataset;
const root = new URL(site.root || "./", location.href).href;

/** @param {string} text */
const escapeMarkdown = (text) => text.replace(/\s+/g, " ").replace(/[\\`*_[\]<>&!|~$]/g, "\\$&");

/**
 * @param {string} alt
 * @param {string} image a file name
 * @param {string} link empty if the moment has no public address
 */
export function markdown(alt, image, link) {
  const address = (/** @type {string} */ url) => url.replaceAll("(", "%28").replaceAll(")", "%29");
  const picture = `![${escapeMarkdown(alt)}](${address(encodeURI(image))})`;
  return link ? `[${picture}](${address(link)})` : picture;
}

/** @param {Record<string, string | undefined>} attributes */
export function element(attributes) {
  const list = Object.entries({ ui: "bare", ...attributes })
    .flatMap(([name, value]) => value ? [`${name}="${escapeHTML(value)}"`] : []);
  return `<script defer src="${root}embed.js"></script>
<highwater-figure ${list.join(" ")}></highwater-figure>`;
}

/** @param {{lang: string, lesson: string}} moment */
export const pageAddress = ({ lang, lesson }) =>
  `${root}${lang}/${openedFiles.has(lesson) ? `open/${location.search}` : lesson === historyID ? sandboxPage : `${lesson}/`}`;

/** A shared link leaves the layout to the site. @param {string} link */
export function sharedLink(link) {
  const keys = new Link(link);
  return ["figure", "player"].includes(keys.get("ui") ?? "") ? keys.without("ui") : keys;
}

/**
 * A lesson file on the user's machine has no link and no iframe.
 * @param {Moment} moment
 */
export function formats(moment) {
  const { lang, lesson, stop } = moment;
  const keys = sharedLink(moment.link);
  const file = openedFiles.get(lesson);
  const atStop = keys.get("at") === stop && [...keys.keys()]
    .every((key) => ["lesson", "route", "variant", "at", "lang", "theme", "motion"].includes(key));
  const variant = moment.variant === moment.variants[0]?.id ? "" : moment.variant;
  const published = atStop && !file && (site.stillsLang || lang) === lang;
  const isInNoScene = "hasScenes" in site && Boolean(moment.question || moment.heading || moment.task);
  const hasPreview = published && !isInNoScene && !variant && Boolean(site.previews?.includes(lang));
  const local = file && !new URLSearchParams(location.search).has("src");
  const page = pageAddress(moment);
  const alt = moment.title.replaceAll("`", "");
  const ui = moment.incident ? "" : "bare"; // a running cluster is there to be acted on
  const hasStill = published && !(variant && "fewerStills" in site);
  const standard = hasStill && snippet({ lesson, at: stop, variant, alt, ui });
  const src = file && encodeURIComponent(file.name);
  const place = file && atStop ? { at: stop, variant } : { link: String(keys) };
  const framed = String(keys.with({ ui: "figure" }).on(page));
  return {
    alt, file, hasPreview,
    still: standard ? standard.picture : "",
    link: local ? "" : hasPreview ? `${page}${stop}/` : String(keys.with(isInNoScene ? { ui: "player" } : {}).on(page)),
    element: standard ? standard.html
      : element({ ui, src, ...place, lang }),
    iframe: local ? "" : `<iframe src="${escapeHTML(framed)}"
  title="${escapeHTML(alt)}" loading="lazy" allow="fullscreen; clipboard-write"
  style="width:100%;height:660px;border:0"></iframe>`,
  };
}
