// The simulator's copy of a recorded figure. It opens unseen, so that it can take over at once.

/**
 * @typedef {import("./simulated.js").Simulated} Simulated
 * @typedef {import("./engine.js").Listener} Listener
 */

export class Standby {
  /** @type {Simulated | null} */ #engine = null;
  ready = false;
  /** The recording goes on, and the reader learns of the failure by asking for the simulator. */
  #failed = false;

  /**
   * @param {(listener: Listener) => Simulated} open
   * @param {() => void} changed
   */
  constructor(open, changed) {
    this.open = open;
    this.changed = changed;
  }

  get started() { return !!this.#engine; }

  start() {
    if (this.#engine || this.#failed) return;
    const ignore = () => {};
    const fail = () => {
      this.#failed = true;
      this.close();
    };
    this.#engine = this.open({
      report: () => {
        this.ready = true;
        this.changed();
      },
      fail, simulatorDied: fail,
      refuseChoice: ignore, progress: ignore, emit: ignore,
    });
    this.#engine.pause(); // a machine opens running, and would take its time from the figures in view
  }

  /** Hands over its engine, if it has one. */
  take() {
    const engine = this.#engine;
    this.#engine = null;
    this.ready = false;
    return engine;
  }

  close() { this.take()?.close(); }
}
