import type { Entry, Known, Log, ServerState } from "../../../explain/server-state";
import { shown } from "../../../base/text/shown";
import { element } from "./element";
import type { Run } from "./run";

/** Boxes of a log that are shown: its last ones. */
const BOXES_MAX = 11;
const ROLE_SIGNS = { leader: "★", candidate: "◇", follower: "○" } as const;

function word({ value, isInferred }: Known<string>): string {
  return value === undefined ? "?" : `${isInferred ? "~" : ""}${value}`;
}

/** The servers' states at one instant, a card each. */
export class Cards {
  constructor(
    private readonly run: Run,
    private readonly place: HTMLElement,
  ) {}

  show(states: readonly ServerState[], ofNode: number): void {
    this.place.replaceChildren(...states.map((state, id) => this.card(id, state, id === ofNode)));
  }

  private card(id: number, state: ServerState, isChosen: boolean): HTMLElement {
    const card = element("section", `card${isChosen ? " chosen" : ""}${state.isUp ? "" : " down"}`);
    const head = element("h3");
    head.append(element("span", "name", this.run.name(id)), this.role(state));
    const facts = element("dl");
    for (const { short, text } of this.run.factsOf(state)) {
      if (short !== undefined) facts.append(element("dt", "", short), element("dd", "", word(text)));
    }
    head.append(facts);
    card.append(head);
    if (this.run.picture.hasLogs) card.append(this.log(state));
    const line = this.run.picture.lineOf(state);
    if (line !== undefined) card.append(element("p", "indices", line));
    return card;
  }

  private role(state: ServerState): HTMLElement {
    const { isUp, isPaused, isCut, role, term } = state;
    if (!isUp) return element("span", "role", term.value === undefined ? "not up yet" : "✕ down");
    const { value } = role;
    const made = element("span", `role ${value ?? ""}`);
    // Its protocol may call it otherwise.
    const name = this.run.factsOf(state).find((fact) => fact.name === "role")?.text ?? role;
    made.textContent = value === undefined ? "?" : `${ROLE_SIGNS[value]} ${word(name)}`;
    if (isPaused) made.textContent += " ‖";
    if (isCut) made.textContent += " ⌿";
    made.title = `${isPaused ? "paused " : ""}${isCut ? "cut off" : ""}`;
    made.dataset.term = String((term.value ?? 0) % 8);
    return made;
  }

  private log({ log, commitIndex }: ServerState): HTMLElement {
    const row = element("div", "log");
    const { value } = log;
    if (value === undefined) {
      row.append(element("span", "faint", "log ?"));
      return row;
    }
    row.append(element("span", "faint", log.isInferred ? "~log" : "log"));
    const skipped = Math.max(0, value.length - BOXES_MAX);
    const before = value.first - 1 + skipped;
    if (before > 0) row.append(element("span", "faint", `1–${before} ${skipped === 0 ? "in a snapshot" : "…"}`));
    if (value.length === 0 && before === 0) row.append(element("span", "faint", "empty"));
    for (let i = skipped; i < value.length; i++) row.append(box(value, i, commitIndex.value));
    return row;
  }
}

/** An entry: its index above, its term in it; committed ones have a full frame. */
function box({ first, entries }: Log, i: number, commitIndex: number | undefined): HTMLElement {
  const { term, command }: Entry = entries[i];
  const index = first + i;
  const isCommitted = commitIndex !== undefined && index <= commitIndex;
  const made = element("span", `entry${isCommitted ? " committed" : ""}`, String(term ?? "?"));
  made.dataset.term = String((term ?? 0) % 8);
  made.dataset.index = String(index);
  const what = `index ${index}, term ${term ?? "?"}${isCommitted ? ", committed" : ""}`;
  made.title = shown(command === "" ? what : `${what}: ${command}`);
  return made;
}
