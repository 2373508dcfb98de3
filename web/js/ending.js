// "Your shop" at the end of the book. The page has every design in a template; see book/ending.
import { currentLink, Link } from "./fragment.js";
import { keepLevel, levelEvent, savedLevel } from "./progress.js";
import { copyText, wireSource } from "./snippet.js";

/** @type {(within: ParentNode, selector: string) => HTMLElement[]} */
const all = (within, selector) => /** @type {HTMLElement[]} */ ([...within.querySelectorAll(selector)]);

/** @type {(design: HTMLElement) => string[]} */
const triesOf = (design) => design.dataset.tries?.match(/\S+/g) ?? [];

const sharedTries = () => currentLink().get("shop")?.split("_");

const ownTries = (/** @type {string} */ level) =>
  new Link(savedLevel(level)).get("tries")?.split("_").map((item) => `${level}~${item}`) ?? [];

/**
 * Shows the last try that holds, or else the last, or else the example, as Part.Choose does.
 * @param {HTMLElement} part
 * @param {string[]} [shared]
 */
function showPart(part, shared) {
  const designs = all(/** @type {HTMLTemplateElement} */ (all(part, "template")[0]).content, ".design");
  const named = (/** @type {string} */ name) => designs.filter((design) => triesOf(design).includes(name));
  const tries = shared ?? ownTries(part.dataset.level ?? "");
  const wins = tries.filter((name) => named(name)[0]?.dataset.wins?.split(" ").includes(name));
  const chosen = [...tries, ...wins].flatMap(named).at(-1);
  const [shown] = all(part, ".design");
  const design = chosen ?? named(part.dataset.example ?? "")[0] ?? shown;
  if (design.dataset.tries !== shown.dataset.tries) {
    shown.replaceWith(design.cloneNode(true));
    all(part, ".configs").forEach(wireSource);
  }
  const [owner] = all(part, ".eyebrow");
  owner.textContent = owner.dataset[!chosen ? "example" : shared ? "shared" : "own"] ?? "";
  return design;
}

/** An accident plays in the level above, as a shared game does. Back then returns to its row. */
function playAccident(/** @type {MouseEvent} */ event) {
  const link = event.target instanceof Element && event.target.closest("a");
  const level = link && link.closest("section")?.dataset.level;
  if (!link || !level || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  const game = new Link().with({ machine: level }).merge(new Link(link.hash));
  const fragment = String(game.withAnchor("end"));
  if (location.hash === fragment) dispatchEvent(new HashChangeEvent("hashchange"));
  else location.hash = fragment;
  const [figure] = all(document, `highwater-figure[lesson="${level}"]`);
  figure?.setAttribute("tabindex", "-1");
  figure?.focus({ preventScroll: true });
}

/** @param {HTMLElement} ending */
export function wireEnding(ending) {
  const [share] = all(ending, ".share");
  /** @type {string[] | undefined} somebody else's, until the reader plays */ let shared;
  const show = () => {
    const designs = all(ending, "section").map((part) => showPart(part, shared));
    const shop = designs.map((design) => triesOf(design)[0]).join("_");
    const address = String(new Link(currentLink().page).with({ shop }));
    share.onclick = async () => {
      if (!await copyText(share, address, share.dataset.done ?? "")) location.assign(address);
    };
  };
  const followAddress = () => {
    shared = sharedTries() ?? shared;
    show();
    if (sharedTries()) ending.scrollIntoView({ behavior: "instant" });
  };
  all(ending, ".configs").forEach(wireSource);
  share.hidden = false;
  ending.addEventListener("click", playAccident);
  addEventListener("hashchange", followAddress);
  addEventListener("storage", show);
  addEventListener(levelEvent, (event) => {
    if (event instanceof CustomEvent) keepLevel(event.detail.level, event.detail.keys);
    shared = undefined;
    show();
  });
  followAddress();
}
