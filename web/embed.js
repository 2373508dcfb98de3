// <highwater-figure lesson="compaction" at="pass"> shows a moment of a lesson in an article.
//
// at, variant, lang (en, ru), theme (auto, light, dark) and size (760x460) may change at any time. What
// stands inside is shown until the figure is near the screen or touched; a picture is put there if
// nothing is. A paragraph with data-moment="pass" leads the figure of its section there when it is
// read; data-figure="ID" names another one. The element sends "highwater" events: detail.type is
// ready, moment, resize or error. No more than two figures run on a page; the others rest as pictures.
const root = new URL(".", import.meta.url);
const most = 2;
const running = new Set();
const middle = (e) => {
  const b = e.getBoundingClientRect();
  return Math.abs(b.top + b.height / 2 - innerHeight / 2);
};

const near = new IntersectionObserver((list) => {
  for (const { target, isIntersecting } of list) if (isIntersecting) target.start();
}, { rootMargin: "30% 0px", threshold: [0, 0.5, 1] });

class Figure extends HTMLElement {
  static observedAttributes = ["at", "variant", "lang", "theme", "size", "lesson"];

  connectedCallback() {
    this.style.display = "block";
    if (getComputedStyle(this).position === "static") this.style.position = "relative";
    this.picture = this.querySelector("img") ?? this.appendChild(Object.assign(new Image(),
      { alt: this.title || `Highwater: ${this.getAttribute("lesson")}` }));
    Object.assign(this.picture.style, { display: "block", width: "100%", height: "auto" });
    this.draw();
    near.observe(this);
    this.addEventListener("pointerenter", () => this.start());
    this.addEventListener("click", (e) => {
      if (e.ctrlKey || e.metaKey || e.shiftKey) return;
      e.preventDefault();
      this.start();
    });
  }

  disconnectedCallback() {
    near.unobserve(this);
    this.rest();
  }

  get page() {
    const lang = this.getAttribute("lang") ?? document.documentElement.lang.slice(0, 2);
    return new URL(`${lang === "ru" ? "ru" : "en"}/${this.getAttribute("lesson")}/`, root);
  }

  // draw puts the still picture of the moment in place.
  draw() {
    const [w, h] = (this.getAttribute("size") ?? "760x460").split("x").map(Number);
    const dark = this.getAttribute("theme") === "dark" ? ".dark" : "";
    this.picture.width = w;
    this.picture.height = h;
    this.style.minHeight = `${Math.min(h, 460)}px`;
    const name = [this.stop ?? this.getAttribute("at") ?? "index", this.getAttribute("variant")];
    const src = new URL(`${name.filter(Boolean).join(".")}${dark}.svg`, this.page).href;
    if (this.picture.src !== src) this.picture.src = src;
  }

  // start puts the program over the picture; the figure farthest from the reader gives way.
  start() {
    if (this.frame) return;
    running.add(this);
    if (running.size > most) [...running].sort((a, b) => middle(b) - middle(a))[0].rest();
    if (!running.has(this)) return;
    const wants = new URLSearchParams({ ui: "figure" });
    for (const name of ["at", "variant", "theme"]) {
      if (this.hasAttribute(name)) wants.set(name, this.getAttribute(name));
    }
    const frame = document.createElement("iframe");
    frame.src = `${this.page}${this.link ? `${this.link}&ui=figure` : `#${wants}`}`;
    frame.title = this.title || this.picture.alt || "Highwater";
    frame.allow = "fullscreen; clipboard-write";
    Object.assign(frame.style, { position: "absolute", inset: 0, width: "100%", height: "100%",
      border: 0, opacity: 0 });
    this.frame = this.appendChild(frame);
    this.asked = this.getAttribute("at");
  }

  // rest takes the program away and leaves the picture of the last stop. It goes on from there.
  rest() {
    running.delete(this);
    this.frame?.remove();
    this.frame = null;
    this.ready = false;
    if (this.isConnected) this.draw();
  }

  say(message) {
    if (this.ready) this.frame.contentWindow.postMessage({ highwater: 1, ...message }, root.origin);
  }

  hear(message) {
    if (message.type === "ready") {
      this.ready = true;
      this.frame.style.opacity = 1;
      if (this.getAttribute("at") !== this.asked) this.say({ moment: this.getAttribute("at") });
    }
    if (message.type === "moment") [this.stop, this.link] = [message.stop || null, message.link];
    if (message.type === "resize") this.style.minHeight = `${Math.min(message.height, 900)}px`;
    this.dispatchEvent(new CustomEvent("highwater", { detail: message, bubbles: true }));
  }

  attributeChangedCallback(name, before, now) {
    if (!this.picture || before === now) return;
    if (name === "at") this.say({ moment: now });
    if (name === "theme" || name === "lang") this.say({ [name]: now });
    const other = name === "lesson" || name === "variant"; // another story begins at its beginning
    const ran = this.frame;
    if (ran && other) this.rest();
    if (!this.frame) [this.stop, this.link] = [null, null];
    this.draw();
    if (ran && other) this.start();
  }
}

addEventListener("message", ({ source, origin, data }) => {
  if (origin !== root.origin || data?.highwater !== 1) return;
  for (const f of running) if (f.frame?.contentWindow === source) f.hear(data);
});

// The paragraph that crosses the middle of the screen leads.
const reader = new IntersectionObserver((list) => {
  for (const { target, isIntersecting } of list) {
    const { figure, moment } = target.dataset;
    const f = figure ? document.getElementById(figure)
      : target.closest("section, article, body").querySelector("highwater-figure");
    if (isIntersecting) f?.setAttribute("at", moment);
  }
}, { rootMargin: "-45% 0px -50% 0px" });

customElements.define("highwater-figure", Figure);
for (const p of document.querySelectorAll("[data-moment]")) reader.observe(p);
