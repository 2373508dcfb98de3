// The texts that undoing and redoing go through. desktop/lines.go has the window's.

/**
 * @typedef {object} Version
 * @property {string} text
 * @property {number} caret where the change that made it ends
 * @property {boolean} isByPage the page has written it, and not the reader
 * @property {boolean} isTyping a letter of a word has made it, so the word's next letter replaces it
 */

/** The oldest versions go once all together have more characters. */
const lengthMax = 1 << 23;

export class Versions {
  /** @type {Version[]} */
  #all;
  #at = 0;

  /** @param {string} text the one that undoing cannot leave */
  constructor(text) {
    this.#all = [{ text, caret: 0, isByPage: true, isTyping: false }];
  }

  /**
   * @param {Version} next
   * @param {boolean} isRevision an input method has changed what it was composing
   */
  record(next, isRevision) {
    const last = this.#all[this.#at];
    if (next.text === last.text) return;
    const continuesWord = next.isTyping && last.isTyping && (isRevision || next.caret === last.caret + 1);
    this.#all.splice(continuesWord ? this.#at : this.#at + 1, Infinity, next);
    let length = this.#all.reduce((sum, { text }) => sum + text.length, 0);
    while (length > lengthMax && this.#all.length > 2) length -= this.#all.shift()?.text.length ?? 0;
    this.#at = this.#all.length - 1;
  }

  canUndo() {
    return this.#at > 0;
  }

  /** The step that undoes the page's latest change, or else all that the reader has written since. */
  stepOverEdit() {
    if (this.#all[this.#at].isByPage) return -1;
    return this.#all.findLastIndex(({ isByPage }, i) => isByPage && i < this.#at) - this.#at;
  }

  /**
   * @param {number} step -1 undoes a change, and 1 redoes one
   * @returns {{text: string, caret: number}} the caret stands where the change was
   */
  travel(step) {
    const left = this.#all[this.#at];
    this.#at = Math.min(Math.max(this.#at + step, 0), this.#all.length - 1);
    const { text, caret } = this.#all[this.#at];
    return { text, caret: step > 0 ? caret : Math.max(left.caret + text.length - left.text.length, 0) };
  }
}
