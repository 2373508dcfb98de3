// What all parts of embed.js use.
import { words } from "./words.js";

// The site's address. A module has no currentScript, but a stack trace names its address.
export const root = new URL(".", document.currentScript?.getAttribute("src")
  ? /** @type {HTMLScriptElement} */ (document.currentScript).src
  : new Error().stack?.match(/(https?:\/\/\S+?):\d+:\d+/)?.[1]);

export const tagName = "highwater-figure";

// How long after its load event a page of the site may take to greet, in milliseconds.
export const greetingTime = 2000;

/**
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} tag
 * @param {Partial<HTMLElementTagNameMap[K]>} properties
 * @param {string} css set from script, which a content security policy allows
 * @returns {HTMLElementTagNameMap[K]}
 */
export function create(tag, properties = {}, css = "") {
  const element = Object.assign(document.createElement(tag), properties);
  if (css) element.style.cssText = css;
  return element;
}

/**
 * Writes only what has changed: the figures watch the page for changes.
 * @param {Element} element
 * @param {Record<string, string | number | null>} attributes null removes one
 */
export function setAttributes(element, attributes) {
  for (const [name, value] of Object.entries(attributes)) {
    if (value === null) element.removeAttribute(name);
    else if (element.getAttribute(name) !== String(value)) element.setAttribute(name, String(value));
  }
}

/**
 * @param {Element} element
 * @param {string} text
 */
export function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

/**
 * @param {HTMLElement} element
 * @param {number[]} [box] its left, top, width and height, in shares of its parent
 */
export function placeAt(element, box = []) {
  const [left = "", top = "", width = "", height = ""] = box.map((share) => `${100 * share}%`);
  Object.assign(element.style, { left, top, width, height });
}

/**
 * Like placeAt, for an element that follows a moving object. A translation is no layout shift.
 * @param {HTMLElement} element
 * @param {number[]} box its left, top, width and height, as shares of its parent's
 */
export function moveTo(element, [left, top, width, height]) {
  placeAt(element, [0, 0, width, height]);
  element.style.translate = `${100 * left / width}% ${100 * top / height}%`;
}

/** The keys that press a button would also turn a slide. */
export function keepKeysFromSlides(/** @type {HTMLElement} */ holder) {
  holder.addEventListener("keydown", (event) => {
    const presses = event.key === " " || event.key === "Enter";
    if (presses && event.target instanceof HTMLButtonElement) event.stopPropagation();
  });
}

/** How far a pointer moves before it drags, in pixels. */
const dragDistance = 5;

/**
 * Follows a drag on an element. A finger or a pen drags only once it has moved sideways, because until
 * then it may be scrolling the page.
 * @param {HTMLElement} element
 * @param {object} actions
 * @param {(event: PointerEvent) => void} [actions.press] with a mouse
 * @param {(event: PointerEvent) => void} actions.drag
 * @param {(event: PointerEvent, dragged: boolean) => void} actions.release
 * @param {() => void} [actions.end] also if the browser takes the pointer
 */
export function followPointer(element, { press, drag, release, end }) {
  /** @type {PointerEvent | null} */ let down = null;
  let dragged = false;
  element.onpointerdown = (event) => {
    if (event.button !== 0) return;
    element.setPointerCapture(event.pointerId);
    down = event;
    dragged = false;
    if (event.pointerType === "mouse") press?.(event);
  };
  element.onpointermove = (event) => {
    if (event.pointerId !== down?.pointerId) return;
    const across = Math.abs(event.clientX - down.clientX);
    const along = Math.abs(event.clientY - down.clientY);
    dragged ||= event.pointerType !== "mouse" ? across > Math.max(along, dragDistance)
      : Math.max(across, along) > dragDistance;
    if (dragged) drag(event);
  };
  element.onpointerup = (event) => {
    if (event.pointerId === down?.pointerId) release(event, dragged);
  };
  element.onlostpointercapture = () => {
    down = null;
    end?.();
  };
  for (const type of ["pointerdown", "pointermove", "touchstart", "touchmove"]) {
    element.addEventListener(type, (event) => event.stopPropagation(), { passive: true }); // not a swipe
  }
}

/**
 * @param {string} language
 * @param {string} key
 * @param {Record<string, string | number>} values for the placeholders
 */
export const word = (language, key, values = {}) =>
  words[language][key].replace(/\{(\w+)\}/g, (_, name) => String(values[name]));

export const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
export const systemDark = matchMedia("(prefers-color-scheme: dark)");

/** @type {{createScriptURL: (url: string) => string} | undefined} */
let policy;

/**
 * Runs a script of the site, which leaves its data on its own element. Unlike a fetch, that needs
 * no CORS headers.
 * @param {string} url
 * @returns {Promise<HTMLScriptElement | null>} null if it is missing or forbidden
 */
export function loadScript(url) {
  const script = create("script");
  try {
    policy ??= Reflect.get(window, "trustedTypes")
      ?.createPolicy("highwater", { createScriptURL: String });
  } catch {
    policy = { createScriptURL: String }; // the page may still accept a plain string
  }
  return new Promise((resolve, reject) => {
    script.onload = () => resolve(script);
    script.onerror = reject;
    script.src = policy?.createScriptURL(url) ?? url;
    document.head.append(script);
  }).catch(() => null).finally(() => script.remove());
}

/** @param {string} id */
export function figureByID(id) {
  const namesakes = id ? [...document.querySelectorAll(`[id="${CSS.escape(id)}"]`)] : []; // a heading may be one
  const target = namesakes.find((element) => element.matches(tagName)) ?? namesakes.at(0);
  return /** @type {import("./element.js").Figure | null} */ (target?.closest(tagName) ?? target?.querySelector(tagName) ?? null);
}
