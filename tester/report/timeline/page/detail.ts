/** The timeline page's panel about the selected event. A `place` is an index into the run's events. */
import { tryParseJson } from "../../../base/text/json";
import { shown } from "../../../base/text/shown";
import { ALL, nodeOf } from "../../../engine/trace/turns";
import { brief } from "../../../engine/trace/brief";
import { methodName, formatSeconds, type TraceEvent } from "../../../engine/trace/event";
import type { DrawnMessage } from "../../cluster-view/messages";
import { element } from "../../element";
import { linkFieldNames } from "./field-links";
import type { TimelineSelection, PageRun } from "./run";

/** The limits of the panel: events per turn, characters per message, and messages per turn. */
const EVENTS_MAX = 40;
const JSON_MAX = 6_000;
const MESSAGES_MAX = 8;
const LOSS_PHRASES = { lost: "lost", cut: "blocked by a cut link", down: "receiver down", late: "too late" } as const;

function formatJson(json: string): string {
  const whole = JSON.stringify(tryParseJson(json), undefined, 1) ?? json;
  // Short lists and objects are easier to read on one line.
  const text = whole.replace(/[[{]\s[^[\]{}]{0,90}?[\]}]/g, (found) => found.replace(/\s+/g, " "));
  return text.length <= JSON_MAX ? text : `${text.slice(0, JSON_MAX)}… (${text.length} characters)`;
}

/** The panel for the selected event: the node's input, its actions, and the changes to its state. */
export class Detail {
  constructor(
    private readonly run: PageRun,
    private readonly panel: HTMLElement,
    private readonly onChoose: (place: number) => void,
  ) {}

  show({ place, message }: TimelineSelection): void {
    const { run } = this;
    const event = run.events[place];
    const node = nodeOf(event);
    const { first, last } = run.turnAt(place);
    const parts: HTMLElement[] = [element("h2", "", this.heading(place))];
    parts.push(this.renderEventList(first, last, place));
    if (node !== ALL && node < run.servers) parts.push(...this.renderChanges(node, first, last));
    parts.push(...this.renderMessages(first, last, message));
    this.panel.replaceChildren(...parts);
    linkFieldNames(run, this.panel.querySelectorAll(".changes th"), node, last);
  }

  heading(place: number): string {
    const event = this.run.events[place];
    const node = nodeOf(event);
    return `${formatSeconds(event.atUs)} · ${node === ALL ? "the tester" : this.run.animation.name(node)} · event ${event.n}`;
  }

  describeAloud(place: number): string {
    const event = this.run.events[place];
    const node = nodeOf(event);
    const who = node === ALL ? "tester" : this.run.animation.name(node);
    return `${formatSeconds(event.atUs)}, ${who}: ${shown(this.run.describer.line(event)).slice(0, 200)}`;
  }

  private renderEventList(first: number, last: number, chosen: number): HTMLElement {
    const list = element("ol", "events");
    const from = Math.max(first, Math.min(chosen - EVENTS_MAX / 2, last - EVENTS_MAX + 1));
    for (let place = from; place <= last && place < from + EVENTS_MAX; place++) {
      const event = this.run.events[place];
      const item = element("li", place === chosen ? "chosen" : "", this.describeEvent(event));
      const source = this.run.sourceAt(place);
      if (source !== undefined) item.append(" ", element("span", "faint", shown(source)));
      item.addEventListener("click", () => this.onChoose(place));
      list.append(item);
    }
    return list;
  }

  private describeEvent(event: TraceEvent): string {
    // Leave out the arguments, because the panel shows the message's contents separately.
    const text = this.run.describer.line(event.kind === "send" ? { ...event, args: "" } : event);
    return brief(shown(text).trimEnd(), 160);
  }

  private renderMessages(first: number, last: number, chosen: DrawnMessage | undefined): HTMLElement[] {
    const messages = new Set(chosen === undefined ? [] : [chosen]);
    for (let place = first; place <= last; place++) {
      const message = this.run.messageAt(place);
      if (message !== undefined) messages.add(message);
    }
    // Add the duplicates of the requests that this turn sent.
    const turn = this.run.turnOf[first];
    for (const message of this.run.messagesIn(turn, turn)) if (message.sent >= first) messages.add(message);
    return [...messages].slice(0, MESSAGES_MAX).map((message) => this.message(message, message.sent === chosen?.sent));
  }

  private message(message: DrawnMessage, isSelected: boolean): HTMLElement {
    const { run } = this;
    const { from, to, part, method, call, sent, end, lost, json, held } = message;
    const box = element("details", isSelected ? "message chosen" : "message");
    box.open = true;
    const what = part === "request" ? methodName(method) : `reply to ${methodName(method)}`;
    box.append(element("summary", "", `${run.animation.name(from)} → ${run.animation.name(to)}  ${what} #${call}`));
    const at = (place: number) => formatSeconds(run.events[place].atUs);
    const outcome =
      end === undefined
        ? "still in flight when the run ended"
        : lost === undefined
          ? `arrived at ${at(end)}`
          : `✕ ${LOSS_PHRASES[lost]} at ${at(end)}`;
    box.append(
      element("p", "faint", `sent at ${at(sent)}, ${held === undefined ? "" : `held at ${at(held)}, `}${outcome}`),
    );
    box.append(element("pre", "", formatJson(json)));
    return box;
  }

  /** Returns the protocol's view of a server, followed by its other fields. */
  private fieldsAt(node: number, place: number): Map<string, string> {
    const facts = this.run.factsOf(this.run.animation.states.at(place)[node], node);
    const known = new Map(facts.map(({ name, text }) => [name, text.value ?? "?"]));
    return new Map([...known, ...[...this.run.fields.at(node, place)].filter(([name]) => !known.has(name))]);
  }

  private renderChanges(node: number, first: number, last: number): HTMLElement[] {
    const [earlier, later] = [first - 1, last].map((place) => this.fieldsAt(node, place));
    const rows = [...later].flatMap(([name, value]) => {
      const cells = [earlier.get(name) ?? "?", "→", value];
      if (cells[0] === value) return [];
      return element("tr", "", element("th", "", name), ...cells.map((cell) => element("td", "", cell)));
    });
    return rows.length === 0 ? [] : [element("table", "changes", ...rows)];
  }
}
