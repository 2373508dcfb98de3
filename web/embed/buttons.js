// The switch or the buttons of a bare figure. The picture draws them, and these lie over it.
import { create, keepKeysFromSlides, setAttributes } from "./basics.js";

export class Buttons {
  element = create("div", { className: "buttons", role: "group" });

  /** @param {(position: number) => void} choose */
  constructor(choose) {
    this.choose = choose;
    keepKeysFromSlides(this.element);
  }

  /** @param {import("./engine.js").Parameter} parameter */
  show({ label, positions, at, handle }) {
    const { element } = this;
    const isSwitch = handle?.form === "switch";
    const count = isSwitch ? 1 : positions.length;
    if (element.children.length !== count) {
      element.replaceChildren(...Array.from({ length: count }, () => create("button", { type: "button" })));
    }
    setAttributes(element, { "aria-label": label });
    element.querySelectorAll("button").forEach((button, i) => {
      button.onclick = () => this.choose(isSwitch ? Number(at === 0) : i);
      setAttributes(button, {
        role: isSwitch ? "switch" : null,
        "aria-label": isSwitch ? label : positions[i].label,
        "aria-checked": isSwitch ? String(at > 0) : null,
        "aria-pressed": isSwitch ? null : String(at === i),
        "aria-description": positions[isSwitch ? at : i]?.outcome || null,
      });
    });
  }
}
