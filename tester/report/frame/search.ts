/** Searches the lines that ran around a finding for the line that took a given action. */
import type { Code } from "../../engine/realm/program";
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import type { Variant } from "../../explain/diagnosis";
import type { Violation } from "../../laws/violation";
import { languageOfFile } from "../../submission/languages";
import type { RanLine, RunLines } from "../branches/lines-that-ran";
import type { LoggedTurn } from "../branches/logged-turns";
import type { Report } from "../branches/probed";
import type { Outline } from "../stuck/outline";
import { ACTIONS, type CodeAction, type ActionName } from "./actions";
import { codeOf, conditionOf } from "./line-code";
import { placeAt } from "./site";

/** A line, and the turn in which it ran. */
export interface Hit {
  line: RanLine;
  turn: LoggedTurn;
  /** An event of that turn. */
  n: number;
  above: number;
  column?: number | undefined;
  note?: string;
  /** The execution of the line whose values to show, if it isn't the turn's last one. */
  execution?: Report[] | undefined;
  /** A sentence about what happens at this line. */
  says?: string | undefined;
}

/** A broken rule, a fact or a violation. */
export interface Lead {
  variant?: Variant | undefined;
  /** The first node is the one that acted. */
  nodes: readonly NodeId[];
  /** The events, most relevant first. */
  at: readonly number[];
  index?: number | undefined;
}

export interface Recording {
  events: readonly TraceEvent[];
  lines: RunLines;
  outline: Outline;
  code: Code;
}

const SERVICE_FILE = /server|client|clerk|kv|service|machine|session/i;

function executedPart({ text, outcome }: RanLine): string {
  return outcome === "false" ? conditionOf(text) : codeOf(text);
}

function mayHold(file: string, isOfService: boolean): boolean {
  const language = languageOfFile(file);
  if (language !== undefined) return language.syntax.isRaftFile(file) !== isOfService;
  return !(isOfService ? /raft/i : SERVICE_FILE).test(file);
}

function lineWith({ patterns, isOfService }: CodeAction, lines: readonly RanLine[]): RanLine | undefined {
  const own = lines.filter(({ file, part }) => part !== "head" && mayHold(file, isOfService === true));
  return patterns.flatMap((pattern) => own.find((line) => pattern.test(executedPart(line))) ?? []).at(0);
}

export class Search {
  constructor(
    readonly run: Recording,
    readonly lead: Lead,
  ) {}

  get event(): TraceEvent | undefined {
    return this.run.events[this.lead.at[0]];
  }

  get turn(): LoggedTurn | undefined {
    return this.run.lines.turnAt(this.lead.at[0]);
  }

  is(...variants: Variant[]): boolean {
    return variants.some((variant) => variant === this.lead.variant);
  }

  /** Moves the search to an event. Without one, the search finds nothing. */
  from(n = -1): Search {
    return new Search(this.run, { ...this.lead, at: [n] });
  }

  /** Moves the search to the lead's second event. */
  get earlier(): Search {
    return this.from(this.lead.at[1]);
  }

  /** Moves the search to another of the lead's nodes. */
  on(position: number): Search {
    return new Search(this.run, { ...this.lead, nodes: this.lead.nodes.slice(position) });
  }

  /** Moves the search back to the node's last event of a kind. `method` selects among RPCs. */
  back(kind: TraceEvent["kind"], method?: RegExp): Search {
    const isCalled = (event: TraceEvent): boolean => method?.test(this.methodOf(event)) ?? true;
    return this.from(this.past().find((event) => event.kind === kind && isCalled(event))?.n);
  }

  /** Returns the first of these actions that was taken in the event's turn. */
  here(...actions: ActionName[]): Hit | undefined {
    const { turn } = this;
    if (turn === undefined) return undefined;
    for (const action of actions) {
      const line = lineWith(ACTIONS[action], this.run.lines.linesOf(turn));
      if (line !== undefined) return { line, turn, n: this.lead.at[0], above: ACTIONS[action].above };
    }
    return undefined;
  }

  /** Returns the last time that the node took an action, up to the event's turn. */
  latest(action: ActionName): Hit | undefined {
    const paths = new Set<string | undefined>();
    for (const { n } of this.past()) {
      const path = this.run.lines.turnAt(n)?.ran;
      const hit = paths.has(path) ? undefined : this.from(n).here(action);
      if (hit !== undefined) return hit;
      paths.add(path);
    }
    return undefined;
  }

  /** Returns the line that called a hit's function in the same turn. */
  caller(hit: Hit | undefined): Hit | undefined {
    if (hit?.line.within.name === undefined) return undefined;
    const { name } = hit.line.within;
    const isCall = ({ text, within }: RanLine): boolean => within.name !== name && codeOf(text).includes(`${name}(`);
    const calls = this.run.lines.linesOf(hit.turn).filter(isCall);
    const line = calls.find(({ outcome }) => outcome !== "false") ?? calls.at(0);
    return line && { line, turn: hit.turn, n: hit.n, above: 0.5 };
  }

  /** Returns the lines of a hit's file. */
  sourceOf({ line }: Hit): readonly string[] {
    return placeAt(this.run.code, line.file, line.line)?.source ?? [];
  }

  /** Returns the code of a hit's function, or `""` if there is no hit. */
  bodyOf(hit: Hit | undefined): string {
    const place = hit && placeAt(this.run.code, hit.line.file, hit.line.line);
    return (
      place?.source
        .slice(place.within.first - 1, place.within.last)
        .map(codeOf)
        .join("\n") ?? ""
    );
  }

  /** Returns the events of the event's turn. */
  effects(): TraceEvent[] {
    const { turn } = this;
    return turn === undefined ? [] : this.run.events.filter(({ n }) => this.run.lines.turnAt(n) === turn);
  }

  /** Returns the node's events up to the search's event, latest first. Without a node, returns those of all nodes. */
  past(): TraceEvent[] {
    const isOwn = (event: TraceEvent): boolean =>
      "server" in event && event.server === (this.lead.nodes.at(0) ?? event.server);
    return this.run.events
      .slice(0, this.lead.at[0] + 1)
      .filter(isOwn)
      .reverse();
  }

  private methodOf(event: TraceEvent): string {
    for (let n = event.n; n >= 0 && "call" in event; n--) {
      const send = this.run.events[n];
      if (send.kind === "send" && send.call === event.call) return send.method;
    }
    return "";
  }
}

/** Finds the line to mark for one kind of lead. */
export type Locator = (search: Search) => Hit | undefined;

export type LawLocator = (search: Search, violation: Violation) => Hit | undefined;
