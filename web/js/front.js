// The front door: the story that plays by itself once, the lessons that are finished, the search,
// and the lines for an article. Without this script the page is complete, only nothing plays.
import { read } from "./read.js";
import { wireSearch } from "./search.js";
import { snippet, wireCopy } from "./snippet.js";

const $ = (id) => document.getElementById(id);

// The film goes on by itself once, as long as it takes to read each sentence, and stops for good
// when the reader takes a hand. Whoever wants no motion turns the pictures himself.
function film() {
  const frames = [...$("film").children];
  const button = $("play");
  const dots = frames.map((_, i) => {
    const b = document.createElement("button");
    b.type = "button";
    b.textContent = i + 1;
    b.addEventListener("click", () => { stop(); show(i); });
    return b;
  });
  $("frames").append(...dots);
  button.hidden = false;
  let timer = 0;
  let now = frames.findIndex((f) => f.matches(".on"));

  function show(i) {
    now = i;
    frames.forEach((f, j) => f.classList.toggle("on", i === j));
    dots.forEach((d, j) => d.setAttribute("aria-current", String(i === j)));
    const next = frames[i + 1]?.querySelector("img");
    if (next) next.loading = "eager"; // so that it is there when its turn comes
  }
  function play(i) {
    show(i);
    const long = 1500 + 45 * frames[i].querySelector("p").textContent.length;
    timer = i + 1 < frames.length ? setTimeout(() => play(i + 1), long) : 0;
    button.textContent = timer ? button.dataset.stop : button.dataset.again;
  }
  function stop() {
    clearTimeout(timer);
    timer = 0;
    button.textContent = button.dataset.again;
  }
  button.addEventListener("click", () => (timer ? stop() : play(0)));
  document.addEventListener("visibilitychange", () => { if (document.hidden) stop(); });
  if (matchMedia("(prefers-reduced-motion: reduce)").matches || location.hash) show(now);
  else play(0);
}

function finished() {
  const done = read();
  for (const card of document.querySelectorAll("[data-lesson]")) {
    card.querySelector(".read").hidden = !done.includes(card.dataset.lesson);
  }
}

// builder writes the lines that put a figure into an article.
function builder() {
  const [of, at] = [$("of"), $("at")];
  const all = [...at.options];
  const write = () => {
    const alt = at.selectedOptions[0].dataset.alt;
    const { html, picture } = snippet({ lesson: of.value, at: at.value, alt });
    $("snippet").textContent = html;
    $("sample").src = picture;
    $("sample").alt = alt;
  };
  const choose = () => {
    at.replaceChildren(...all.filter((o) => o.dataset.of === of.value));
    at.selectedIndex = Math.max(0, at.options.length - 3);
    write();
  };
  of.addEventListener("change", choose);
  at.addEventListener("change", write);
  wireCopy($("copy"), $("snippet"));
  $("builder").hidden = false;
  choose();
}

film();
finished();
wireSearch($("search"), $("results"), $("nothing"));
builder();
window.addEventListener("pageshow", finished); // back from a lesson
