// Safari gives a pressed control or link the focus only if it has a tabindex attribute. With
// this, all other code can count on a press to move the focus, as it does in the other browsers.

/** @param {Event} event */
function letTakeFocus({ target }) {
  const pressed = target instanceof Element ? target.closest("button, a[href], input, select") : null;
  if (pressed && !pressed.hasAttribute("tabindex")) pressed.setAttribute("tabindex", "0");
}

/** @param {Document | ShadowRoot} root whose elements are all ours */
export function focusOnPress(root) {
  root.addEventListener("mousedown", letTakeFocus, true); // a tap also sends it, before the focus moves
}
