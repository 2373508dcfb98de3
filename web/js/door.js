// Runs before the front door is first shown. A link to a moment, "#lesson=…", goes on to its lesson,
// wherever on this site it was opened; the bare address goes to the reader's language.
import { currentLink } from "./fragment.js";

(() => {
  const html = document.documentElement;
  const { root, lang, lessons } = html.dataset;
  const asked = currentLink();
  const languages = ["en", "ru"];
  const own = navigator.languages.map((l) => l.slice(0, 2)).find((l) => languages.includes(l));
  const mine = root ? lang : own ?? lang;
  if (asked.has("lesson")) {
    const all = lessons.split(" ");
    // An unknown one is for the program to refuse: it can say what there is instead.
    const other = asked.get("lesson") === "lines" ? "sandbox" : all[0];
    const to = all.includes(asked.get("lesson")) ? asked.get("lesson") : other;
    const wanted = languages.includes(asked.get("lang")) ? asked.get("lang") : mine;
    location.replace(String(asked.on(`${root}${wanted}/${to}/`)));
  } else if (!root && mine !== lang) {
    location.replace(`${mine}/${location.hash}`);
  }
})();
