// The link of "Share my accident": the page's own address with #machine=NAME&KEYS&end. Only the
// simulator reads the KEYS. Without the last word, a link that was cut would play another game.
import { currentLink, Link } from "../js/fragment.js";
import { unfold } from "./aside.js";
import { tagName, word } from "./basics.js";
import { figureKeys } from "./place.js";
import { isRouted } from "./way-back.js";

/** @typedef {HTMLElement & {view?: import("./bare.js").Bare}} Machine */

/** The figure decides these, and the link all others. */
const ownKeys = [...figureKeys, "lesson", "lang"];

/** A lesson file is named without its hash, so that a link outlives an edit. */
export const lessonOf = (/** @type {Element} */ figure) => figure.getAttribute("lesson") ??
  figure.getAttribute("src")?.replace(/.*\/|(-[\da-f]{12})?\.lesson$/g, "") ?? "";

const bareFigures = () => /** @type {Machine[]} */ ([...document.querySelectorAll(`${tagName}[data-form=bare]`)]);

const machines = () => bareFigures().filter((figure) => figure.hasAttribute("machine"));

/** The second machine of one lesson is LESSON~2. */
function nameOf(/** @type {Machine} */ machine) {
  const lesson = lessonOf(machine);
  const index = machines().filter((other) => lessonOf(other) === lesson).indexOf(machine);
  return index > 0 ? `${lesson}~${index + 1}` : lesson;
}

/**
 * It is empty if the page's address cannot hold a game: in a frame, under a router that owns the
 * fragment, or if the element does not say that it is a machine.
 * @param {Machine} machine
 * @param {string} link the simulator's
 */
export function sharedAddress(machine, link) {
  if (window.parent !== window || isRouted() || !machine.hasAttribute("machine")) return "";
  const game = new Link(link).without(...ownKeys);
  const keys = new Link().with({ machine: nameOf(machine) }).merge(game).withAnchor("end");
  return String(keys.on(currentLink().page));
}

/**
 * The simulator's link for a shared game in a figure.
 * @param {string} link the figure's own
 * @param {Link} keys of the game
 */
export const linkWithGame = (link, keys) =>
  String(new Link(link).filter((name) => ownKeys.includes(name)).merge(keys.without(...ownKeys)));

/** The fragment that has been followed. */
let followed = "";

/** Plays the game that the page's address names, once its machine is in the page. */
export function followSharedGame() {
  if (location.hash === followed) return;
  followed = "";
  const link = currentLink();
  const name = link.get("machine");
  if (name === null || link.anchor === "machine") return;
  const named = machines().find((machine) => nameOf(machine) === name);
  if (!named && document.querySelector(".awaited[aria-busy]")) return; // see web/js/chapter.js
  const figure = named ?? machines()[0] ?? bareFigures()[0];
  const view = figure?.view;
  if (!view) return;
  followed = location.hash;
  unfold(figure);
  figure.scrollIntoView({ block: figure.offsetHeight > innerHeight ? "start" : "center", behavior: "instant" });
  // A messenger may take the punctuation after a link for a part of it.
  const end = [...link.keys()].findLastIndex((key) => /^end\b/.test(key));
  const keys = link.filter((_, place) => place < end).without("machine");
  if (!keys.size) view.refuseGame(word(view.language, "link-cut"));
  else if (!named) view.refuseGame(word(view.language, "no-machine", { name }));
  else view.playGame(keys);
}

/** A page may ask for the same game again. */
export function followNewAddress() {
  followed = "";
  followSharedGame();
}
