// The address always names the moment, and a link may say how it is to be shown.
import { currentLink, Link } from "./fragment.js";
import { sandboxPage } from "./way.js";

// asked reads what the address wants of the page itself; the program reads the rest of it.
export function asked() {
  const p = currentLink();
  return (name, allowed, otherwise) =>
    allowed.includes(p.get(name)) ? p.get(name) : otherwise;
}

const every = 400; // browsers refuse to be told a new address more often than that for long
let timer = 0;
let want = null;

// A moment that still waits to be written must not replace the address that the reader has gone to.
addEventListener("popstate", () => {
  want = null;
});

const root = new URL(document.documentElement.dataset.root || "./", location.href).pathname;

// A history has this id. Its link carries its lines, so it needs no query.
export const historyID = "lines";

const fileQueries = new Map([[historyID, ""]]);

// useFilePage notes that a lesson comes from a file. Its address is LANG/open/ with this query.
export const useFilePage = (lesson, query) => fileQueries.set(lesson, query);
export const isFromFile = (lesson) => fileQueries.has(lesson);

// pageOf is a lesson's address from the directory of a language.
function pageOf(lesson) {
  if (lesson === historyID && !fileQueries.get(lesson)) return sandboxPage;
  return isFromFile(lesson) ? `open/${fileQueries.get(lesson)}` : `${lesson}/`;
}

// name puts the link of the moment into the address. Another lesson is another page: it gets its own
// path, and the back button leads to the one before.
export function name({ link, lang, lesson }) {
  const page = pageOf(lesson);
  want = { lesson, address: String(new Link(link).on(`${root}${lang}/${page}`)) };
  if (timer) return;
  timer = setTimeout(nameNow, every);
}

// nameNow does it at once: the page is about to go, or somebody wants the address.
export function nameNow() {
  clearTimeout(timer);
  timer = 0;
  put();
}

function put() {
  if (!want || location.href === new URL(want.address, location.href).href) return;
  const here = (currentLink().get("lesson") ?? want.lesson) === want.lesson;
  const how = here ? "replaceState" : "pushState";
  try {
    history[how](history.state, "", want.address);
  } catch {
    // Refused for now; the next moment will be written.
  }
}
