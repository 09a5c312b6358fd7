/** A strip that shows one server's status over the last minute, from left to right. */
import { element } from "../../report/element";
import type { Condition } from "../cluster-status";

const SPAN_US = 60_000_000;

interface StripStretch {
  fromUs: number;
  condition: Condition;
}

export class Strip {
  readonly element = Object.assign(element("div", "strip"), { ariaHidden: "true" });
  private stretches: StripStretch[] = [];

  add(fromUs: number, condition: Condition): void {
    if (this.stretches.at(-1)?.condition !== condition) this.stretches.push({ fromUs, condition });
  }

  draw(atUs: number): void {
    const beginUs = atUs - SPAN_US;
    this.stretches = this.stretches.filter((_, i, all) => (all[i + 1]?.fromUs ?? atUs) > beginUs);
    const parts = this.stretches.map(({ fromUs, condition: is }, i) => {
      const part = element("span", is);
      const untilUs = this.stretches[i + 1]?.fromUs ?? atUs;
      part.style.width = `${((untilUs - Math.max(fromUs, beginUs)) / SPAN_US) * 100}%`;
      return part;
    });
    this.element.replaceChildren(...parts);
  }
}
