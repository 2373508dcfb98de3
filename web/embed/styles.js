// The styles of a figure's shadow tree. An important rule here wins over the page's own.

export const styles = `
:host { display: block; position: relative; }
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

.bare:not([data-still], .sized) { min-height: 240px; }
.bare:not([data-still], .sized):has(.message:not(:empty)) { min-height: 0; }
.sized { position: relative; height: var(--height); }
.live { position: absolute; inset: 0; opacity: 0; pointer-events: none; }
.bare:not(.drawn) .live { visibility: hidden; }
.drawn .live { opacity: 1; }
.drawn slot { visibility: hidden; }
.live[data-ground="light"] { background: #fff; }
.live[data-ground="dark"] { background: #1b1c1f; }
.live > svg { display: block; width: 100%; height: 100%; }
.live text { direction: ltr; white-space: pre; font-style: normal; font-weight: 400;
  font-variant: none; font-feature-settings: "tnum", "calt" 0; font-kerning: none;
  letter-spacing: 0; word-spacing: 0; text-transform: none; text-shadow: none;
  text-rendering: geometricPrecision; }
.live :is(.s, .sb) { font-family: "Highwater Sans", system-ui, sans-serif; }
.live :is(.m, .mb) { font-family: "Highwater Mono", monospace; }
.live :is(.sb, .mb) { font-weight: 600; }

/* figure.css reserves the heights of these rows. */
.line { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; overflow: hidden;
  box-sizing: border-box; height: 44px; margin: 0; padding-top: 6px; line-height: 19px;
  text-align: center; }
.overlay { position: absolute; inset: 0; pointer-events: none; }
.overlay .slider { position: absolute; box-sizing: content-box; margin-left: -12px; padding: 0 12px;
  outline: none; cursor: grab; pointer-events: auto; }
/* The ring is lower than the target, so that it passes between the picture's labels. */
.overlay .slider:focus-visible::before { content: ""; position: absolute; inset: 22% 0;
  border: 2px solid; border-radius: 14px; }
.overlay .track { visibility: hidden; }
.buttons { position: absolute; display: flex; pointer-events: auto; }
.arrows { flex-direction: column; }
.buttons button { flex: 1 1 0; padding: 0; border: 0; border-radius: 10px; background: none;
  color: inherit; cursor: pointer; forced-color-adjust: none; }
.buttons :focus-visible { outline: 2px solid; outline-offset: 1px; }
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
.row a { margin-left: auto; padding: 12px 2px; color: inherit; font-size: 13px; white-space: nowrap;
  text-underline-offset: 2px; opacity: .8; }
.row a:hover { opacity: 1; }
.row.dots { gap: 0; }
.row input { flex: 0 1 112px; box-sizing: border-box; width: 0; min-width: 56px; height: 28px;
  margin: 0 8px 0 auto; padding: 0 6px; border: 1px solid color-mix(in srgb, currentColor 35%, transparent);
  border-radius: 8px; background: none; color: inherit; font: inherit; font-size: 13px;
  text-overflow: ellipsis; }
.row input::placeholder { color: inherit; opacity: .8; }
.row input:not([hidden]) + a { margin-left: 0; }
.refusal { margin: 0; text-align: right; }
.loading { position: absolute; inset: auto 0 8px; display: grid; gap: 6px; width: fit-content;
  margin: 0 auto; padding: 10px 16px; border-radius: 12px; background: #2e2619; color: #fbf7ec;
  font-size: 14px; }
.loading progress { width: 100%; }

.turn { flex: none; width: 32px; height: 40px; padding: 0; border: 0; background: none; color: inherit;
  cursor: pointer; }
.turn::before { content: ""; display: block; width: 8px; height: 8px; margin: auto; border: solid;
  border-width: 2px 2px 0 0; rotate: 45deg; }
.back::before { rotate: 225deg; }
.turn[aria-disabled="true"] { opacity: .3; cursor: default; }
@media (max-width: 520px) { .back { display: none; } }

.play { position: relative; flex: none; width: 40px; height: 40px; padding: 0; border: 0;
  background: none; color: inherit; cursor: pointer; }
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
  touch-action: pan-y; user-select: none; }
.track { --line: color-mix(in srgb, currentColor 35%, transparent); position: relative;
  container-type: inline-size; height: 100%;
  background: linear-gradient(var(--accent) 0 0) left / calc(var(--share) * 100%) 2px no-repeat,
    linear-gradient(var(--line) 0 0) left / 100% 2px no-repeat; }
.track::before { inset: 16px -1px; background: linear-gradient(90deg, var(--line) 2px,
  transparent 0) 0 0 / calc((100% - 2px) / var(--gaps)) 100%; }
.track::after { top: 13px; left: -7px; width: 14px; height: 14px; border-radius: 50%;
  background: var(--accent); translate: calc(var(--share) * 100cqw); }
.dots .slider { flex: 0 20 calc(var(--gaps) * 26px); min-width: max(26px, var(--gaps) * 11px); }
.dots .track { background: none; }
.dots .track::before { right: -7px; translate: -3px;
  background: radial-gradient(circle at 4px, var(--line) 3.5px,
  transparent 4px) 0 0 / calc((100% - 8px) / var(--gaps)) 100%; }
.dots .track::after { scale: .72; }
@media (prefers-reduced-motion: no-preference) {
  .play[data-state="waiting"]::before { animation: turn 1s linear infinite; }
  [data-state="playing"] ~ * .track { transition: background-size .1s linear; }
  [data-state="playing"] ~ * .track::after { transition: translate .1s linear; }
}
@keyframes turn { to { rotate: 1turn; } }
@media (forced-colors: active) {
  .play, .slider { forced-color-adjust: none; color: CanvasText; --accent: CanvasText; }
}

@media print {
  :host, :host([data-form]) { display: block !important; position: relative !important;
    inset: auto !important; min-height: 0 !important; background: none !important;
    break-inside: avoid; }
  .box.box { display: block; min-height: 0; background: none; color: inherit; }
  .controls, [data-still] > :is(slot, .live), .player ::slotted(:is(iframe, div)) {
    display: none !important; }
  .player:not([data-still]) ::slotted(p) { display: block !important; }
  [data-still] > .printed { display: block; max-width: 100%; break-inside: avoid; }
  .sized[data-still] { height: auto; }
  [data-still][data-as-on-screen] > slot { display: block !important; visibility: visible; }
  [data-still][data-as-on-screen] > .printed { display: none; }
  [data-as-on-screen="dark"] > slot { filter: invert(1) hue-rotate(180deg); }
}`;
