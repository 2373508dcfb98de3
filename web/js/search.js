// The search box of the front page. The index is downloaded when the box is first used.
import { el, rich } from "./dom.js";
import { lookUp } from "./search-index.js";

/** @typedef {{title: string, text: string, href: string}} Summary */
/** @typedef {{index: import("./search-index.js").Index, summaries: Summary[], terms: Summary[]}} SearchData */

/** @type {Promise<SearchData | null> | null} */
let download = null;

/**
 * @param {string} url
 * @returns {Promise<SearchData | null>} null after a failure; the next call tries again
 */
function load(url) {
  download ??= fetch(url).then((response) => response.json()).catch(() => {
    download = null;
    return null;
  });
  return download;
}

/**
 * Returns the glossary entries whose name contains the query, as list items.
 * @param {string} query
 * @param {Summary[]} terms
 * @returns {HTMLElement[]}
 */
function definitions(query, terms) {
  const wanted = query.toLowerCase();
  return terms.filter(({ title }) => wanted.length > 1 && title.toLowerCase().includes(wanted))
    .slice(0, 1)
    .map(({ title, text }) => el("li", { class: "definition" }, el("strong", {}, title),
      el("span", {}, text)));
}

/**
 * @param {HTMLInputElement} box
 * @param {HTMLElement} list where the results go
 * @param {HTMLElement} notice holds the messages in data attributes, and shows one of them
 */
export function wireSearch(box, list, notice) {
  const url = box.dataset.index ?? "";
  const root = document.documentElement.dataset.root ?? "";
  /** @param {Summary} summary */
  const item = ({ title, text, href }) => el("li", {},
    el("a", { href: root + href }, el("strong", {}, title), el("span", {}, text)));

  async function update() {
    const data = await load(url);
    const query = box.value.trim();
    const found = data && lookUp(data.index, query);
    const lessons = data && found ? found.map((place) => item(data.summaries[place])) : [];
    list.replaceChildren(...definitions(query, data?.terms ?? []), ...lessons);
    list.dataset.query = query;
    const message = !data ? "failed" : !found ? "long" : "nothing";
    notice.replaceChildren(...rich(notice.dataset[message] ?? ""));
    notice.hidden = !query || lessons.length > 0;
  }

  box.hidden = false;
  box.addEventListener("focus", () => load(url));
  box.addEventListener("input", update);
  box.addEventListener("keydown", async (event) => {
    if (event.key !== "Enter") return;
    await update();
    list.querySelector("a")?.click();
  });
}
