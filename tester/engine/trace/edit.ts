/**
 * An edit is one change to a run's schedule, such as "lose this message". A token, the text that replays a run,
 * lists its edits: `x0.12,l0-1.17`. This file defines the type, and converts edits to and from that syntax.
 *
 * `EDITS_FORM` lists the forms. These details don't fit there:
 *
 * - An audit (`a`, `i`, `q`) replays a run up to an event, and then injects new faults. Any change to the run shifts
 *   that event's number, even a printed line.
 * - In `q412.7.second-reign.loss`, 7 seeds the two stories (scripted sequences of faults), and the last one demands
 *   progress.
 * - A stall's number starts with its round, so removing one renames no other. `q9.40.stalls.39183` plays only round 3,
 *   with stall 39183, and `q9.40.stalls.30000` plays that round with none.
 * - The requests and replies on a link are numbered together, from 0.
 * - `h` delays a message by 400 ms, which is often long enough for an election. `d` repeats a request 400 ms later.
 * - `x` restarts the server after 50 ms.
 * - `e` runs the server's clock ahead to the timer. `raftlab explore` does that only for timers of 20 ms or more.
 */
import type { NodeId } from "./event";
import { parseMoves, formatMoves, type Move } from "./moves";
import { parseStepList, formatStepList } from "./step-text";
import { situationOf, type StepList } from "./steps";
import { DIMENSIONS, type Extent } from "./dimensions";
import { formatSituation, parseSituation, SITUATION_PATTERN, type Situation, type SituationText } from "./situations";

const EDITS_FORM = [
  "l0-1.17      lose message 17 (h delays it, and d duplicates it)",
  "x0.12        crash S0 before its 12th send, save, reply or apply",
  "e0.5         fire the fifth timer of S0 immediately",
  "p7.3.60      use priority schedule 7, with depth 3 over 60 messages",
  "r5.7         switch to sequence 7 at the fifth random fault",
  "g3.17v15     play extra run 17 on three servers instead",
  "g3.17v15.log90  the same, but large in one dimension, within its range",
  "g3.17v15.lasting0201001  the same, but with lasting faults of these kinds",
  "a412.2-0     crash all servers after event 412, and restart S2, S0",
  "i412.2-0     let only S2 and S0 continue after event 412",
  "q412.7.loss  play version 7 of the named faults after event 412",
  "q9.7.stalls.10005  play only that stall, and its round",
  "u…           repeat the moves that the playground recorded",
  "y…           play the steps of a counterexample instead",
  "Numbers can be at most 1000000000, depths 9, and servers 7",
].join("\n");

/**
 * The largest number allowed in an edit. No run gets near it, and it keeps random choices within the generator's 32
 * bits.
 */
const NUMBER_MAX = 1_000_000_000;

/** The maximum depth of a priority-based schedule (net/priorities.ts). Deeper ones find nothing in reasonable time. */
const DEPTH_MAX = 9;

/** The largest cluster that any lab part promises to test. */
export const SERVERS_MAX = 7;

/** An alternative way to continue a run from one of its events (docs/internals/search.md#audits). */
export interface Audit {
  /** A power cut crashes all servers. An isolation only disconnects `members` from the other servers. */
  kind: "powerCut" | "isolation";
  /** The number of the last unchanged event. */
  n: number;
  /** The majority that keeps running after the fault. Its first member starts the first election. */
  members: readonly NodeId[];
}

/** An audit that replays a run up to an event, and then plays a sequence of stories. */
export interface ContinuationAudit {
  kind: "continuation";
  /** The number of the last unchanged event. */
  n: number;
  /** Seeds all random choices of the stories. */
  draw: number;
  /** The stories to play (extra-runs/audits/stories/library.ts). */
  names: readonly string[];
  /**
   * Restricts the stalls (delays of single threads), which come in numbered rounds. It lists the numbers of the stalls
   * that happen, and of the rounds that are played without any (stalls.ts). By default, all of them are played.
   */
  only?: readonly number[] | undefined;
}

export type AnyAudit = Audit | ContinuationAudit;

/**
 * One change to a run's schedule. Messages are identified by their
 * link and their number on that link, and effects and timers by their number on their server. The rest of the
 * schedule is unchanged (docs/internals/determinism.md#randomness).
 */
export type Edit =
  /** A stored token may have an edit that is no longer played (extra-runs/versions.ts). */
  | { kind: "retired"; text: string }
  | { kind: "lose" | "delay" | "double"; from: NodeId; to: NodeId; number: number }
  /**
   * `crash` crashes the server just before effect `number`. `expire` makes the server's timer `number` fire
   * immediately.
   */
  | { kind: "crash" | "expire"; server: NodeId; number: number }
  /**
   * A random priority-based schedule, seeded by `draw`. It demotes `depth` − 1 links during the first `within`
   * messages.
   */
  | { kind: "priorities"; draw: number; depth: number; within: number }
  /** Replaces random fault number `fault` and all later ones with new ones, using `draw` as the seed. */
  | { kind: "redraw"; fault: number; draw: number }
  /**
   * Replaces the test's fault schedule with a walk: random faults from the start, seeded by `draw`. `version` names the
   * generator. With a `situation`, the faults are planned, and `draw` seeds only their targets and timing.
   */
  | {
      kind: "walk";
      servers: number;
      draw: number;
      version?: number | undefined;
      extent?: Extent | undefined;
      situation?: Situation | undefined;
    }
  /** Manual moves from the playground. Only the scenario in course/by-hand.ts performs them. */
  | { kind: "moves"; moves: readonly Move[] }
  /** Replaces the test's steps with these. A token with a list has no other edit. */
  | { kind: "list"; list: StepList }
  | Audit
  | ContinuationAudit;

export type EditOf<Kind extends Edit["kind"]> = Edit & { kind: Kind };

/** The syntax of each kind of edit, with field names in braces. */
const FORMS: Readonly<Record<Edit["kind"], string>> = {
  retired: "{text}",
  lose: "l{from}-{to}.{number}",
  delay: "h{from}-{to}.{number}",
  double: "d{from}-{to}.{number}",
  crash: "x{server}.{number}",
  expire: "e{server}.{number}",
  priorities: "p{draw}.{depth}.{within}",
  redraw: "r{fault}.{draw}",
  walk: "g{servers}.{draw}{version}{extent}{situation}",
  moves: "u{moves}",
  list: "y{list}",
  powerCut: "a{n}.{members}",
  isolation: "i{n}.{members}",
  continuation: "q{n}.{draw}.{names}{only}",
};

interface EditField {
  pattern: RegExp;
  read(text: string): unknown;
  write(value: unknown): string;
}

const NUMBER: EditField = { pattern: /\d+/, read: Number, write: String };
const NUMBERS = { read: (text: string) => text.split("-").map(Number), write: (all: number[]) => all.join("-") };
const NAME = "[a-z][a-z-]{0,39}";

/** The fields that aren't a single number. */
const FIELDS: Readonly<Record<string, EditField | undefined>> = {
  text: { pattern: /[fcwtks]\d[\d.-]*|m[\d.-]*/, read: String, write: String },
  members: { pattern: /\d+(?:-\d+)*/, ...NUMBERS },
  names: {
    pattern: new RegExp(`${NAME}(?:\\.${NAME}){0,19}`),
    read: (text) => text.split("."),
    write: (names: string[]) => names.join("."),
  },
  only: {
    pattern: /(?:\.\d+(?:-\d+)*)?/,
    read: (text) => (text === "" ? undefined : NUMBERS.read(text.slice(1)).filter((stall) => stall > 0)),
    // An empty list is written as ".0", to tell it apart from no list at all.
    write: (only: number[] | undefined) => (only === undefined ? "" : `.${NUMBERS.write(only) || 0}`),
  },
  version: {
    pattern: /(?:v\d+)?/,
    read: (text) => (text === "" ? undefined : Number(text.slice(1))),
    write: (version: number | undefined) => (version === undefined ? "" : `v${version}`),
  },
  extent: {
    pattern: new RegExp(`(?:\\.(?:${Object.keys(DIMENSIONS).join("|")})[1-9]\\d*)?`),
    read: (text) =>
      text === "" ? undefined : { dimension: text.replace(/[^a-z]/g, ""), size: Number(text.replace(/\D/g, "")) },
    write: (extent: Extent | undefined) => (extent === undefined ? "" : `.${extent.dimension}${extent.size}`),
  },
  situation: {
    pattern: new RegExp(`(?:\\.${SITUATION_PATTERN})?`),
    read: (text) => (text === "" ? undefined : parseSituation(text.slice(1) as SituationText)),
    write: (situation: Situation | undefined) => (situation === undefined ? "" : `.${formatSituation(situation)}`),
  },
  moves: { pattern: /[^]*/, read: readMoves, write: formatMoves },
  list: { pattern: /[^]*/, read: parseStepList, write: formatStepList },
};

const FIELD = /\{(\w+)\}/g;
const fieldOf = (name: string): EditField => FIELDS[name] ?? NUMBER;

const PATTERNS = Object.entries(FORMS).map(([kind, form]) => {
  const source = form
    .replaceAll(".", "\\.")
    .replace(FIELD, (_, name: string) => `(?<${name}>${fieldOf(name).pattern.source})`);
  return { kind, pattern: new RegExp(`^${source}$`) };
});

export function printEdits(edits: readonly Edit[]): string {
  const print = (edit: Edit): string =>
    FORMS[edit.kind].replace(FIELD, (_, name: string) => fieldOf(name).write(edit[name as keyof Edit]));
  return edits.map(print).join(",");
}

/** Parses the edits of a token. An empty string has none. @throws Error if `text` doesn't follow {@link EDITS_FORM} */
export function parseEdits(text: string): Edit[] {
  const edits = text === "" ? [] : text.split(",").map(parseEdit);
  if (filterEdits(edits, "moves").length > 1) throw new Error("a token can have only one list of playground moves");
  if (edits.length > 1 && filterEdits(edits, "list").length > 0)
    throw new Error("A counterexample can't have other edits");
  return edits;
}

/** Returns the list of steps in a token's edits, if there is one. */
export function findStepList(edits: string): StepList | undefined {
  return filterEdits(parseEdits(edits), "list").at(0)?.list;
}

/** Returns the situation that a run plays, as an extra run or as a counterexample. */
export function findSituation(edits: string): Situation | undefined {
  const list = findStepList(edits);
  return list ? situationOf(list) : filterEdits(parseEdits(edits), "walk").at(-1)?.situation;
}

export function printStepListEdit(list: StepList): string {
  return printEdits([{ kind: "list", list }]);
}

function parseEdit(text: string): Edit {
  for (const { kind, pattern } of PATTERNS) {
    const found = pattern.exec(text);
    if (found === null) continue;
    const fields = Object.entries(found.groups ?? {}).map(([name, value]) => [name, fieldOf(name).read(value)]);
    const edit = { kind, ...Object.fromEntries(fields) } as Edit;
    if (isWithinBounds(edit)) return edit;
  }
  const mistake = describeBadWalkEnding(text);
  if (mistake !== undefined) throw new Error(`"${text}" isn't an edit: ${mistake}`);
  throw new Error(`"${text}" isn't an edit. Use these forms, separated by commas:\n${EDITS_FORM}`);
}

/** Says what is wrong with a walk's ending, such as `.delay600`. Returns undefined if the mistake is elsewhere. */
function describeBadWalkEnding(text: string): string | undefined {
  const [, name, size] = /^g\d+\.\d+(?:v\d+)?\.([a-zA-Z]*)(.*)$/.exec(text) ?? [];
  if (name === undefined) return undefined;
  if (name === "lasting") return "its list of faults is damaged, so copy the whole token again";
  if (!Object.hasOwn(DIMENSIONS, name)) {
    const endings = Object.keys(DIMENSIONS).map((each) => `.${each}`);
    return `an extra run can end only in one of ${endings.join(", ")}, followed by a number`;
  }
  const { end } = DIMENSIONS[name as Extent["dimension"]];
  const isInRange = /^[1-9]\d*$/.test(size) && Number(size) <= end;
  return isInRange ? undefined : `.${name} needs a number from 1 to ${end}`;
}

function readMoves(text: string): Move[] {
  const moves = parseMoves(text);
  if (moves !== undefined) return moves;
  throw new Error(`the moves "u${text}" are invalid: copy the whole token from the playground again`);
}

function isWithinBounds(edit: Edit): boolean {
  if (
    Object.values(edit)
      .flat()
      .some((value) => typeof value === "number" && value > NUMBER_MAX)
  )
    return false;
  if (edit.kind === "walk" && edit.extent && edit.extent.size > DIMENSIONS[edit.extent.dimension].end) return false;
  if (edit.kind === "walk" && edit.extent && edit.situation) return false;
  if (edit.kind === "priorities") return edit.depth >= 1 && edit.depth <= DEPTH_MAX && edit.within >= 1;
  return !("servers" in edit) || (edit.servers >= 1 && edit.servers <= SERVERS_MAX);
}

export function filterEdits<Kind extends Edit["kind"]>(
  edits: readonly Edit[],
  ...kinds: readonly Kind[]
): EditOf<Kind>[] {
  return edits.filter((edit): edit is EditOf<Kind> => kinds.includes(edit.kind as Kind));
}

export function isAudit(edit: Edit): edit is Audit | ContinuationAudit {
  return edit.kind === "powerCut" || edit.kind === "isolation" || edit.kind === "continuation";
}

export function isStallStory(story: string): boolean {
  return story === "stalls" || story.startsWith("stall-");
}

export function hasStalls(edit: Edit): boolean {
  return edit.kind === "continuation" && edit.names.some(isStallStory);
}

export function isSameEdit(a: Edit, b: Edit): boolean {
  return printEdits([a]) === printEdits([b]);
}
