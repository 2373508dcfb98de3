// The styles of a figure's shadow tree. An important rule here wins over the page's own.
import { tryStyles } from "./try-styles.js";

/** The place of a part that the prose points at. figure.css lights the words in the same colour. */
export const litStyle = "fill: #f0a0201f; stroke: #e8930c; stroke-width: 3.5px; rx: 9px;";

/** The same for the terms of the paragraph that is being read, which stay lit for longer. */
export const cuedStyle = "stroke: #e8930ca0; stroke-width: 2px; rx: 9px;";

/** Those of a picture that js/shapes.js draws. */
export const shapeStyles = `
:is(.live, .carried) > svg { display: block; width: 100%; height: 100%; }
:is(.live, .carried) text { direction: ltr; white-space: pre; font-style: normal; font-weight: 400;
  font-variant: none; font-feature-settings: "tnum", "calt" 0; font-kerning: none;
  letter-spacing: 0; word-spacing: 0; text-transform: none; text-shadow: none;
  text-rendering: geometricPrecision; }
:is(.live, .carried) :is(.s, .sb) { font-family: "Highwater Sans", system-ui, sans-serif; }
:is(.live, .carried) :is(.m, .mb) { font-family: "Highwater Mono", monospace; }
:is(.live, .carried) :is(.sb, .mb) { font-weight: 600; }`;

/**
 * Rules for a narrow window, and for a figure that has woken beside another still.
 * @param {number} most pixels
 * @param {string} rules
 */
const upTo = (most, rules) => `@media (max-width: ${most}px) { ${rules} } @container woken (max-width: ${most}px) { ${rules} }`;

export const styles = `
:host { display: block; position: relative; }
:host([data-awake]) { container: woken / inline-size; outline: none; }
:host([data-awake]) .caption { padding-top: 4px; text-align: center; opacity: .8; }
:host([hidden]), [hidden] { display: none !important; }
:host([data-form="player"]) { display: flex !important; flex-direction: column; }
:host([data-form="bare"]) { padding-bottom: 0 !important; min-height: 0 !important;
  background-color: var(--highwater-background, transparent); }
.printed, .message:empty, .caption:empty, .refusal:empty { display: none; }

.player { flex: 1; display: flex; flex-direction: column; background: #fbf7ec; color: #2e2619; }
.player.dark { background: #1e1b16; color: #f3ebdd; }

.message { box-sizing: border-box; margin: 0; padding: 8px 12px; border: 1px solid #c8552d;
  border-radius: 6px; background: #fdeee6; color: #4a1c0a; font: 14px/1.4 system-ui, sans-serif;
  text-align: left; white-space: pre-wrap; overflow-wrap: anywhere; }
.player > .message { position: absolute; z-index: 1; inset: 8px 8px auto; }
.player:not([data-still]) { min-height: 120px; }

.bare { position: relative; }
.bare:not([data-still], .sized) { min-height: 240px; }
.bare:not([data-still], .sized):has(.message:not(:empty)) { min-height: 0; }
.sized { height: var(--height); }
.live { position: absolute; inset: 0; opacity: 0; pointer-events: none; }
.bare:not(.drawn) .live { visibility: hidden; }
.moving { cursor: pointer; touch-action: manipulation; user-select: none; -webkit-user-select: none;
  -webkit-tap-highlight-color: transparent; }
.drawn .live { opacity: 1; }
.drawn slot { visibility: hidden; }
.live[data-ground="light"] { background: #fff; }
.live[data-ground="dark"] { background: #1b1c1f; }
${shapeStyles}

/* figure.css reserves the heights of these rows. */
.line { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; overflow: hidden;
  box-sizing: border-box; height: 44px; margin: 0; padding-top: 6px; line-height: 19px;
  text-align: center; }
:host([machine]) .line, .machine .line { -webkit-line-clamp: 3; height: 63px; }
${upTo(520, ".line { -webkit-line-clamp: 3; height: 63px; }")}
.line[data-pointer] { overflow: visible; -webkit-line-clamp: 3; }
.line[data-pointer]::before { content: attr(data-pointer) " "; font-weight: 600; }
.ahead { position: absolute; inset: 0; width: 100%; border: 0; border-radius: 12px; background: none; }
.announced, .steps.folded { position: absolute; width: 1px; height: 1px; margin: 0; overflow: hidden;
  clip-path: inset(50%); }
.overlay { position: absolute; inset: 0; pointer-events: none; }
.overlay .slider { position: absolute; box-sizing: content-box; margin-left: -12px; padding: 0 12px;
  outline: none; cursor: grab; pointer-events: auto; }
/* The ring is lower than the target, so that it passes between the picture's labels. */
.overlay .slider:focus-visible::before { content: ""; position: absolute; inset: 22% 0;
  border: 2px solid; border-radius: 14px; }
.overlay .track { visibility: hidden; }
.time { position: absolute; color: var(--highwater-text, inherit); --accent: var(--highwater-accent, currentColor); }
.time .play { position: absolute; top: calc(50% - 20px); right: calc(100% + 12px); pointer-events: auto; }
.time .slider { top: calc(50% - 20px); width: 100%; }
.buttons { position: absolute; display: flex; pointer-events: auto; }
.arrows { flex-direction: column; }
.buttons button { flex: 1 1 0; padding: 0; border: 0; border-radius: 10px; background: none;
  color: inherit; cursor: pointer; forced-color-adjust: none; }
.buttons :focus-visible { outline: 2px solid; outline-offset: 1px; }
.moves, .grips { position: absolute; inset: 0; }
.moves { isolation: isolate; }
.moves :is(span, button) { position: absolute; padding: 0; border: 0; border-radius: 12px; background: none;
  color: inherit; cursor: pointer; pointer-events: auto; touch-action: manipulation; user-select: none;
  -webkit-user-select: none; -webkit-tap-highlight-color: transparent; forced-color-adjust: none; }
/* A finger gets more room, but not at the cost of a neighbour. */
.moves :is(.margins span, .grip)::before { content: ""; position: absolute; inset: min(0px, 50% - 22px); }
.moves button:active { background: color-mix(in srgb, currentColor 18%, transparent); }
@media (hover: hover) {
  .moves button:hover { box-shadow: 0 0 0 3px color-mix(in srgb, currentColor 22%, transparent); }
}
.moves :focus-visible { outline: 2px solid; outline-offset: 2px; }
.moves button[aria-disabled] { background: none; box-shadow: none; pointer-events: none; }
.moves button[aria-disabled]:focus-visible { outline: 1px dotted; } /* it keeps the focus, and must not pass for a button */
.moves .grip { cursor: grab; touch-action: pan-y pinch-zoom; }
.carried, .landing { position: absolute; z-index: 1; border-radius: 10px; }
.carried { overflow: hidden; scale: 1.15; box-shadow: 0 2px 8px #0006; }
.landing { outline: 2px dashed; outline-offset: 2px; }
.value { position: absolute; box-sizing: border-box; top: calc(var(--y) - 8px);
  left: clamp(0px, var(--x) - var(--width) / 2, 100% - var(--width)); width: var(--width); height: 24px;
  padding: 0 6px; border: 0; border-radius: 6px; font: inherit; font-size: 16px; cursor: text;
  pointer-events: auto; }
button.value { --width: 72px; background: none; color: inherit; }
button.value:is(:hover, :focus-visible) { outline: 1px solid; }
input.value { --width: 128px; outline: 2px solid #2e2619; background: #fff; color: #2e2619;
  text-align: center; }
.parameter { height: 56px; }
.parameter p { display: flex; gap: 6px; margin: 0; height: 22px; line-height: 26px; white-space: nowrap; }
.parameter span { overflow: hidden; text-overflow: ellipsis; }
.parameter .slider { height: 34px; padding: 0 11px; }
.parameter .track { background: none; }
.parameter .track::before { inset: 13px -4px; border-radius: 4px; background: var(--tones); }
.parameter .track::after { top: 6px; left: -11px; width: 22px; height: 22px; border: 3px solid;
  background: var(--highwater-background, Canvas); }

.controls, .caption { color: var(--highwater-text, inherit); font-size: 14px; text-align: left; }
.caption { margin: 0; line-height: 1.45; }
.controls { --accent: var(--highwater-accent, currentColor); }
.row { display: flex; align-items: center; gap: 8px; height: 40px; line-height: 1.2; }
.controls :focus-visible { outline: 2px solid var(--accent); outline-offset: -2px; border-radius: 8px; }
:is(.row, .time) button { flex: none; height: 40px; padding: 0; border: 0; background: none; color: inherit;
  font: inherit; cursor: pointer; }
.row .back { min-width: 104px; margin-left: auto; padding: 0 6px; text-align: left; white-space: nowrap; }
.back::before { content: ""; display: inline-block; width: 16px; height: 16px; margin-right: 5px;
  vertical-align: -3px; background: currentColor; clip-path: path("M1 6 6 1v4h4a5 5 0 0 1 0 10H5v-2h5\
  a3 3 0 0 0 0-6H6v4z"); }
.taught { padding: 3px 0 3px 14px; color: inherit; font-weight: 600; }
.taught::after { content: "\u00a0→"; content: "\u00a0→" / ""; }
.row .share { flex: 0 1 auto; padding: 0 14px; text-align: left; }
.row.game .previous:empty { margin-left: 0; }
:is(.back, .share):hover { text-decoration: underline; }
.row .back.urged { border-radius: 20px; box-shadow: inset 0 0 0 1.5px; }
.row .back.own { flex: 0 1 auto; overflow: hidden; padding: 0 12px; text-overflow: ellipsis;
  background: #f0a0201f; box-shadow: inset 0 0 0 1.5px #e8930c; }
.back[aria-disabled] { opacity: .35; text-decoration: none; cursor: default; }
.menu { position: relative; display: flex; margin-left: auto; }
.row .opener { display: block; padding: 0 4px; color: inherit; line-height: 40px; white-space: nowrap;
  text-decoration: underline; text-underline-offset: 3px; }
.row .opener { margin-left: auto; touch-action: manipulation; }
.row .opener.urged { text-decoration-thickness: 2px; }
.back:not([hidden]) + .opener { margin-left: 0; }
/* "Step by step" and the slider need the room. */
${upTo(440, `
  :host([waits]) .row:not(.stepped), .row:has(.back:not([hidden])), :host([machine="cards"]) .row:not(.stepped) {
    gap: 0; font-size: 12px; }
  .row .back.urged { margin-inline: 4px; }
  .row .share { width: 76px; padding: 0 0 0 4px; }
  .row.game :is(.previous, .next):empty { margin: 0; }
`)}
.opener:not([hidden]) + .menu { margin-left: -4px; }
.row .more { display: block; width: 40px; background: radial-gradient(circle, currentColor 2px,
  transparent 2.6px) center / 7px 7px repeat-x content-box; padding: 0 9.5px; }
.menu div { position: absolute; z-index: 2; right: 0; bottom: 100%; padding: 6px; border: 1px solid #8a7f6a;
  border-radius: 12px; background: #2e2619; color: #fbf7ec; --accent: #fbf7ec; }
.menu div > * { display: block; box-sizing: border-box; width: 100%; padding: 0 12px; border-radius: 8px;
  color: inherit; line-height: 40px; text-align: left; text-decoration: none; white-space: nowrap; }
.menu div > .taught { min-width: 260px; padding-block: 10px; line-height: 20px; white-space: normal; }
.menu div > :hover { background: #fff2; }
.refusal { margin: 0; overflow-wrap: anywhere; text-align: right; }
.recovery { position: absolute; inset: 8px 0 auto; pointer-events: none;
  display: grid; gap: 6px; width: fit-content;
  margin: 0 auto; padding: 10px 16px; border-radius: 12px; background: #2e2619; color: #fbf7ec;
  font-size: 14px; }
.loading { position: absolute; top: 8px; left: calc(50% - 80px); width: 160px; height: 40px; margin: 0;
  pointer-events: none; }
.row [data-progress] { position: relative; }
[data-progress]::after { content: attr(data-progress); position: absolute; inset: 2px 0; display: grid;
  place-content: safe center; overflow: hidden; border-radius: 10px; color: #fbf7ec; white-space: nowrap;
  font: 600 13px/1 "Highwater Sans", system-ui, sans-serif;
  background: linear-gradient(90deg, #17635f var(--loaded), #2e2619 0); }
/* It lies over the cluster, and leaves the dare, the promises and the dials in view. */
:host([machine]) .loading { top: 30%; }
.wait, .wait > div { position: absolute; inset: 0; }
.wait span { position: absolute; display: grid; place-content: center; border-radius: 8px;
  outline: 1.5px solid #8a7f6a; outline-offset: -.5px; background: var(--highwater-card, Canvas);
  font: 600 13px/1 "Highwater Sans", system-ui, sans-serif; white-space: nowrap; }
.wait .chosen { background: var(--highwater-text, CanvasText); color: var(--highwater-card, Canvas); }
.wait button { position: absolute; top: 50%; left: 50%; translate: -50% -50%; padding: 12px 24px;
  border: 1px solid; border-radius: 24px; background: #2e2619; color: #fbf7ec; font: inherit;
  white-space: nowrap; cursor: pointer; pointer-events: auto; }
.box:has(.wait button:not([hidden])) :is(slot, .live, .time) { display: block; opacity: .25; filter: blur(3px); }
.recovery { top: 35%; max-width: 260px; pointer-events: auto; text-align: center; }
.recovery p { margin: 0 0 4px; }
.recovery button { min-height: 40px; border: 1px solid; border-radius: 20px; background: none;
  color: inherit; font: inherit; cursor: pointer; }
.box:has(.recovery:not([hidden])) .message { display: none; }

.play { position: relative; width: 40px; }
.play::before, .play::after, .track::before, .track::after { content: ""; position: absolute;
  box-sizing: border-box; }
.play::before { inset: 5px; border: 1.5px solid; border-radius: 50%; opacity: .45; }
.play:hover::before { opacity: 1; }
.play::after { inset: 14px 13px 14px 16px; background: var(--accent);
  clip-path: polygon(0 0, 100% 50%, 0 100%); }
.play[data-state="playing"]::after { inset: 14px 15px;
  clip-path: polygon(0 0, 35% 0, 35% 100%, 65% 100%, 65% 0, 100% 0, 100% 100%, 0 100%); }
.play[data-state="waiting"]::before { border-top-color: transparent; opacity: 1; }

.slider { flex: 1 1 0; min-width: 48px; height: 40px; padding: 0 8px; cursor: pointer;
  touch-action: pan-y pinch-zoom; user-select: none; -webkit-user-select: none; }
.track { --line: color-mix(in srgb, currentColor 35%, transparent); position: relative;
  container-type: inline-size; height: 100%;
  background: linear-gradient(var(--accent) 0 0) left / calc(var(--share) * 100%) 2px no-repeat,
    linear-gradient(var(--line) 0 0) left / 100% 2px no-repeat; }
.track::after { top: 13px; left: -7px; width: 14px; height: 14px; border-radius: 50%;
  background: var(--accent); translate: calc(var(--share) * 100cqw); }
.track i { position: absolute; top: calc(50% - 3.5px); left: -3.5px; width: 7px; height: 7px;
  translate: calc(var(--share) * 100cqw);
  border-radius: 50%; background: color-mix(in srgb, currentColor 45%, transparent); }
.track .reached { background: var(--accent); }

.row :is(.previous, .next) { touch-action: manipulation; white-space: nowrap; }
.row :is(.previous, .next)[aria-disabled] { opacity: .35; cursor: default; }
.row :is(.previous, .next):empty { width: 36px; margin-left: -8px; }
:is(.previous, .next):empty::before { content: ""; display: block; width: 12px; height: 12px;
  margin: auto; background: currentColor; clip-path: path("M0 0l9 6-9 6zM9 0h2v12H9z");
  forced-color-adjust: none; }
.previous:empty::before { scale: -1 1; }
.row.stepped :is(.previous, .next) { padding: 0 16px; border: 1.5px solid; border-radius: 20px;
  font-weight: 600; }
.row.stepped .next { min-width: 148px; }
.row.stepped .next:not(.again) { border-color: #12706a; background: #12706a; color: #fff; }
.row.stepped :is(.previous, .next):focus-visible { outline-offset: 1px; }
.row.stepped .next:not(.again):focus-visible { outline-color: #e8930c; }
.row .counter { min-width: 64px; white-space: nowrap; text-decoration: underline dotted;
  text-underline-offset: 4px; }
${tryStyles}

.steps { margin: 10px 0 0; padding-left: 32px; line-height: 1.45; }
.steps li:last-child { font-weight: 600; }
${upTo(520, `
  .row.stepped { gap: 4px; }
  .row.stepped .slider { display: none; }
  .row.stepped :is(.previous, .next) { min-width: 0; padding: 0 10px; }
  .row.stepped .next { flex: 1; padding: 0 4px; line-height: 1; white-space: normal; }
  .row.stepped .next:lang(ru) { font-size: 12px; }
  .row.stepped .counter { min-width: 52px; font-size: 12px; }
  .row.stepped .opener { width: 32px; overflow: hidden; font-size: 0; text-decoration: none; }
  .row.stepped .opener::before { content: "×"; content: "×" / ""; display: block; font-size: 26px; }
  /* All stays in one row: beside "Step by step", the button that takes back has only its sign. */
  .row :is(.back, .slider) { min-width: 24px; }
  :host([waits]) .row:not(.stepped) { gap: 0; }
  :host([waits]) .row :is(.previous, .next):empty { width: 32px; margin: 0; }
  :host([waits]) .row .back:not(.urged) { width: 40px; padding-left: 10px; font-size: 0; }
  :host([waits]) .row:has(.back.urged) .next[aria-disabled] { display: none; }
  :host(:not([waits])) .row:not(.game):has(.back:not([hidden])) :is(.previous, .next) { display: none; }
`)}
@media (prefers-reduced-motion: no-preference) {
  .play[data-state="waiting"]::before { animation: turn 1s linear infinite; }
  [data-state="playing"] ~ * .track { transition: background-size .1s linear; }
  [data-state="playing"] ~ * .track::after { transition: translate .1s linear; }
}
@keyframes turn { to { rotate: 1turn; } }
@media (forced-colors: active) {
  .play, .slider, .more, .back::before { forced-color-adjust: none; color: CanvasText; --accent: CanvasText; }
}

@media print {
  :host, :host([data-form]) { display: block !important; position: relative !important;
    inset: auto !important; min-height: 0 !important; background: none !important;
    break-inside: avoid; }
  :host([data-form][data-has-stills]) { display: none !important; } /* its stills stand for it */
  .box.box { display: block; min-height: 0; background: none; color: inherit; }
  .controls, .overlay, [data-still] > :is(slot, .live), .player ::slotted(:is(iframe, div)) {
    display: none !important; }
  .player:not([data-still]) ::slotted(p) { display: block !important; }
  [data-still] > .printed { display: block; max-width: 100%; break-inside: avoid; }
  .sized[data-still] { height: auto; }
  [data-still][data-as-on-screen] > slot { display: block !important; visibility: visible; }
  [data-still][data-as-on-screen] > .printed { display: none; }
  [data-as-on-screen="dark"] > slot { filter: invert(1) hue-rotate(180deg); }
}`;
