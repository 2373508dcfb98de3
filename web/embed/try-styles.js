// The styles of "Try it yourself" in a figure's shadow tree. figure.css reserves the height of its row.

/** Up to this width, the button has a row of its own. figure.css has the same query. */
export const ownRowQuery = "(max-width: 700px)";

export const tryStyles = `
/* Until a try has its own picture, the former one must not be taken for it. */
.outdated > :not(.overlay), .outdated ::slotted(*) { opacity: .3; }
.try-row { display: flex; justify-content: center; align-items: center; height: 40px; }
.try-row:not(:has(> :not([hidden]))), .try-row:has([aria-expanded="true"]) { display: none; }
.controls button.try { position: relative; flex: none; height: 32px; padding: 0 14px; border-radius: 16px;
  border: 1.5px solid color-mix(in srgb, var(--accent) 55%, transparent); background: none; color: inherit;
  font: inherit; font-weight: 600; white-space: nowrap; cursor: pointer; touch-action: manipulation; }
.controls button.try:is(:hover, [aria-expanded="true"]) { border-color: var(--accent); }
.controls button.try[data-returns] { border-color: #e8930c; background: #f0a0201f; }

.try-panel { --edge: color-mix(in srgb, currentColor 35%, transparent); box-sizing: border-box; margin-top: 4px;
  padding: 2px 12px 10px; border: 1px solid var(--edge); border-radius: 14px; line-height: 1.35; }
.try-panel p { margin: 0; overflow-wrap: anywhere; }
.try-panel code { font: 0.93em "Highwater Mono", monospace; }
.try-panel header { display: flex; justify-content: space-between; align-items: center; }
.try-panel :is(button, input) { box-sizing: border-box; color: inherit; font: inherit; }
.try-panel button { position: relative; cursor: pointer; touch-action: manipulation; }
.try-panel .close { width: 40px; height: 36px; margin-right: -12px; padding: 0; border: 0; background: none; }
.try-panel .close::before { content: "×"; content: "×" / ""; font-size: 22px; }
.changes, .try-panel form { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 6px; padding: 3px 0; }
.changes > span { opacity: .8; }
.changes button, .try-panel :is(form > *, .another) { min-width: 40px; min-height: 32px; padding: 3px 12px;
  border: 1px solid var(--edge); border-radius: 16px; background: var(--highwater-card, none); }
.changes button, .try-panel :is(form button, .another) { font-weight: 600; text-align: left; }
.changes > span + button:not(:last-child, [aria-label]), .changes button:not([aria-label]) { font-weight: 400; }
.changes button[aria-label] { text-align: center; }
.offers button:hover, .try-panel .another:hover { border-color: currentColor; }
.changes button[aria-pressed="true"] { border-color: #12706a; background: #12706a; color: #fff; }
.try-panel form input { flex: 1 1 0; border-radius: 8px; font-size: 16px; }
.try-panel input::placeholder { color: inherit; font-size: 14px; opacity: .7; }
.try-refusal:not([data-text=""]) { padding-top: 4px; font-weight: 600; }

.result:not(:empty) { display: grid; gap: 6px; padding: 8px 0 4px; }
.offers { display: grid; grid-template-columns: minmax(0, 1fr); gap: .3em; }
.verdict { font-weight: 600; }
.cards { display: grid; grid-template-columns: 1fr 1fr; gap: 6px; }
.card { display: grid; align-content: start; gap: .15em; min-width: 0; padding: .4em .6em; border: 1.5px solid var(--edge);
  border-radius: 10px; background: var(--highwater-card, none); font-size: 1.07em; font-weight: 600; line-height: 1.25; }
.card.bad { border-color: #c8502a; background: #c8502a1f; }
.card.warn { border-color: #dba02a; background: #dba02a1f; }
.card .heading { font-size: .8em; font-weight: 400; }
.notes { display: grid; gap: 4px; font-size: 13px; opacity: .8; }
.notes .links { display: flex; flex-wrap: wrap; align-items: center; column-gap: 16px; }
.try-panel :is(.link, a) { padding: 0; border: 0; background: none; color: inherit;
  text-decoration: underline; text-underline-offset: 3px; }
.links > * { line-height: 24px; }

/* A result keeps its width when the picture shrinks for it, and on a low phone takes the room of the line. */
:host([data-try]:not([data-steps])) .controls { max-width: none !important; margin-left: 0 !important; }
@media ${ownRowQuery} and (max-height: 760px) {
  :host([data-try]:not([data-steps])) .line { display: none; }
  .cards { gap: 4px; margin-inline: -8px; font-size: 13px; }
  .result:not(:empty) { gap: 4px; padding-top: 2px; }
}`;
