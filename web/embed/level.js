// Keeps a level's progress between visits. desktop/figure/level.go does so in the window.
import { Link } from "../js/fragment.js";
import { keepLevel, levelEvent, savedLevel } from "../js/progress.js";
import { lessonOf } from "./shared-game.js";

const recordKeys = ["tries", "won"];
const progressKeys = ["round", "design", ...recordKeys];

/** The commands with which a reader makes a shared game their own. */
const choosing = /^machine (dial|design|round|solve|impossible|clear)\b/;

/**
 * @param {string} link
 * @param {string[]} names
 */
const keysIn = (link, names) => new Link(link).filter((name) => names.includes(name));

export class LevelProgress {
  /** The reader has played the game on screen. */ #isOwn = false;
  /** A link has opened a game in it. */ #wasShared = false;
  /** @type {string | null} an unchanged game must not overwrite that of another tab */ #last = null;
  /** @type {string[] | null} the reader's commands, until the simulator arrives */ #early = [];

  /** @param {HTMLElement} element */
  constructor(element) { this.element = element; }

  get #saved() { return savedLevel(lessonOf(this.element)); }

  /** @param {string} line a command of the reader */
  notePress(line) {
    this.#isOwn ||= !this.#wasShared || choosing.test(line);
    this.#early?.push(line);
  }

  /** The presses that waited for the simulator have been given up. */
  dropEarly() { this.#early &&= []; }

  /** @returns {import("./level-wait.js").Wait | null} null once the simulator plays the level */
  get wait() {
    const presses = this.#early;
    return presses && { presses, isOtherGame: keysIn(this.#saved, progressKeys).size > 0 ||
      presses.some((line) => line.startsWith("machine round=")) };
  }

  /**
   * The link that resumes the saved game. It is empty without one, or if a game is under way.
   * @param {string} link the figure's own
   */
  resumed(link) {
    const saved = keysIn(this.#saved, progressKeys);
    if (!saved.size || keysIn(link, [...progressKeys, "by"]).size) return "";
    return String(new Link(link).merge(saved));
  }

  /**
   * Adds the reader's tries and wins to a shared game, so that they can play on from it.
   * @param {Link} keys of that game
   */
  visit(keys) {
    this.#isOwn = false;
    this.#wasShared = true;
    return keys.merge(keysIn(this.#saved, recordKeys));
  }

  /** @param {string} link that of the level's progress */
  save(link) {
    this.#early = null;
    const keys = keysIn(link, progressKeys).fragment;
    if (!this.#isOwn || keys === this.#last) return;
    this.#last = keys;
    const level = lessonOf(this.element);
    keepLevel(level, keys);
    dispatchEvent(new CustomEvent(levelEvent, { detail: { level, keys } }));
  }
}
