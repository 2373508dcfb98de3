// The one simulator of a page's bare figures. The article's origin may not start the site's worker,
// so that belongs to a hidden frame of the site: web/js/picture.js.
import { create, greetingTime } from "./basics.js";

// How long the simulator waits for another figure, in milliseconds.
const idleTime = 30_000;

/**
 * @typedef {object} User
 * @property {(text: string) => void} fail the simulator cannot start
 * @property {() => void} simulatorDied
 */

/** @type {Map<string, Simulator>} by the site's address */
const simulators = new Map();

export class Simulator {
  /** @type {Set<User>} */ #users = new Set();
  #timer = 0;
  #greeted = false;
  /** @type {MessagePort | null} asks for downloads, which follow one another */ #ahead = null;
  #greeting;

  /**
   * @param {URL} site
   * @param {string} missing what to say if the site has no such frame
   */
  static of(site, missing) { return Simulator.running(site) ?? new Simulator(site, missing); }

  /** @param {URL} site */
  static running(site) {
    const simulator = simulators.get(site.href);
    return simulator?.frame.isConnected ? simulator : null;
  }

  /**
   * Starts the download, and keeps the simulator for as long as the page is open. A failure is told
   * to the figure that needs it.
   * @param {import("../js/figure-content.js").Needs} [needs]
   */
  keep(needs) {
    if (!this.#ahead) {
      const { port1, port2 } = new MessageChannel();
      this.#ahead = port1;
      this.join({ fail: () => {}, simulatorDied: () => {} }, port2, Promise.resolve({}));
    }
    this.#ahead.postMessage({ load: true, needs });
  }

  /**
   * @param {URL} site
   * @param {string} missing
   */
  constructor(site, missing) {
    this.site = site;
    this.frame = create("iframe", { src: `${site}picture.html`, title: "Highwater" },
      "display:none!important");
    this.frame.onload = () => setTimeout(() => this.#greeted || this.#end(missing), greetingTime);
    this.listening = new AbortController();
    this.#greeting = new Promise((resolve) => {
      addEventListener("message", ({ source, origin, data }) => {
        if (source !== this.frame.contentWindow || origin !== site.origin) return;
        this.#greeted = true;
        if (data.type === "error") this.#end(data.text, data.died);
        else resolve(null);
      }, { signal: this.listening.signal });
    });
    simulators.set(site.href, this);
    document.documentElement.append(this.frame); // client-side navigation replaces the body
  }

  /**
   * Gives the worker one end of a figure's channel.
   * @param {User} user
   * @param {MessagePort} port
   * @param {Promise<{src?: string, blob?: Blob}>} file the figure's lesson file, if it has one
   */
  async join(user, port, file) {
    clearTimeout(this.#timer);
    this.#users.add(user);
    const [source] = await Promise.all([file, this.#greeting]);
    this.frame.contentWindow?.postMessage({ highwater: 1, ...source }, this.site.origin, [port]);
  }

  /** @param {User} user */
  leave(user) {
    if (!this.#users.delete(user) || this.#users.size) return;
    this.#timer = window.setTimeout(() => this.#end(""), idleTime);
  }

  /**
   * @param {string} reason
   * @param {boolean} [died] after it had started
   */
  #end(reason, died) {
    this.listening.abort();
    this.frame.remove();
    for (const user of this.#users) {
      if (died) user.simulatorDied();
      else user.fail(reason);
    }
  }
}
