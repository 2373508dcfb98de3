// A classic script that runs before the lesson page is shown, even where modules cannot load.
import { currentLink, Link } from "./fragment.js";
import { isBare, needsPlayer, sandboxPage, sceneKeys, scenePage } from "./way.js";

(() => {
  const data = document.documentElement.dataset;

  // Offline, the service worker answers for every lesson with the page LANG/open/.
  const directory = location.pathname.split("/").at(-2);
  if (!data.lesson && directory !== "open") data.lesson = directory;

  // The sandbox opens a history, unless the link names one of its prepared clusters.
  if (`${directory}/` === sandboxPage) {
    const named = currentLink();
    if (isBare(named) && !named.has("lesson")) history.replaceState(history.state, "", String(named.with({ lesson: "lines" })));
    if (currentLink().get("lesson") === "lines") data.lesson = "";
  }

  // A lesson of the library is told in the book, or else scene by scene.
  const link = currentLink();
  if ((link.get("lesson") ?? data.lesson) === data.lesson && !needsPlayer(link)) {
    const pages = `${data.root}${["en", "ru"].find((lang) => lang === link.get("lang")) ?? data.lang}/`;
    const keys = new Link().with({ lesson: data.lesson ?? "" }).merge(link).without("lang");
    if (data.home && isBare(link)) location.replace(pages + data.home);
    else if ("hasScenes" in data) location.replace(String(sceneKeys(keys).on(pages + scenePage)));
  }

  // A reload must not lead away from the player once the reader has undone what the link had.
  // Steps need no such key: without it, closing them leads back to the text.
  if ("hasScenes" in data && needsPlayer(link) && !link.has("ui") && !link.has("steps") && window.parent === window) {
    history.replaceState(history.state, "", String(link.with({ ui: "player" })));
  }

  // A bare figure has a page of its own.
  if (link.get("ui") === "bare") {
    const own = ["lesson", "lang"].filter((key) => data[key]).map((key) => [key, data[key]]);
    const keys = new Link().with(Object.fromEntries(own)).merge(link);
    location.replace(String(keys.on(`${data.root}figure.html${location.search}`)));
  }

  // The pre-rendered picture and caption show the first stop of the default variant.
  const hasStill = (link.get("lesson") ?? data.lesson) === data.lesson &&
    !("fewerStills" in data && link.has("variant")) &&
    ![...link.keys()].some((key) => /^(j$|compare$|rename$|set\.)/.test(key));
  if (!hasStill || link.has("at") || link.has("variant")) data.elsewhere = "";
  const name = encodeURIComponent([link.get("at") ?? "index", link.get("variant")].filter(Boolean).join("."));
  const isStop = !/^\d|~/.test(name) && !link.has("moves") && !link.has("scene");
  if (hasStill && data.lesson && isStop) data.still = name;

  // A sandboxed frame cannot load modules from a host without CORS headers: show the still.
  addEventListener("error", ({ target }) => {
    if (!(target instanceof HTMLScriptElement) || window.origin !== "null" || !hasStill) return;
    const image = Object.assign(new Image(), { id: "only-still", alt: document.title });
    image.onload = () => document.body.replaceChildren(image);
    image.src = `${name}.svg`;
  }, true);
})();
