/**
 * Writes the narrative of a counterexample (a short list of steps that reproduces a failure): numbered sentences that
 * cover its whole trace, much as the Raft paper explains its Figure 8. Names in this folder call the narrative a
 * "story".
 */
import type { TraceEvent } from "../../engine/trace/event";
import { FINAL_CHECK } from "../../engine/trace/steps";
import { messagePhrasesIn } from "../../explain/message-phrases";
import { actionsIn } from "./actions";
import { reunionText, waitLines, type StoryLine } from "./ending";
import { Narrator } from "./narrator";
import { passagesOf, type Passage } from "./passages";
import { StoryRun } from "./story-run";

export interface Story {
  run: StoryRun;
  lines: StoryLine[];
  /** Says what the lines leave out. */
  legend: string;
}

/** The most lines for the counterexample's own steps, and for what follows them if the run isn't stuck. */
const LINES_MAX = 60;
const LATER_LINES_MAX = 6;
/** The most lines about kills, crashes and boots that are added to those. */
const FAULTS_MAX = 3;

/** Returns the narrative's lines. They refer to each other as steps, so number them from 1. The text is untrusted. */
export function storyOf(events: readonly TraceEvent[], mistakeAt?: number): string[] {
  return storyIn(events, mistakeAt).lines.map(({ text }) => text);
}

/**
 * @param mistakeAt the number of the event that the diagnosis blames. It is retained even if the narrative is
 * shortened.
 */
export function storyIn(events: readonly TraceEvent[], mistakeAt?: number): Story {
  const run = new StoryRun(messagePhrasesIn(events));
  const check = events.find((event) => event.kind === "step" && event.text === FINAL_CHECK);
  const listed = shortened(passagesOf(run, actionsIn(run, 0, check?.n ?? Infinity)), LINES_MAX, mistakeAt);
  return { run, lines: linesOf(run, listed, check, mistakeAt), legend: legendOf(events, listed, check) };
}

function linesOf(
  run: StoryRun,
  listed: readonly Passage[],
  check: TraceEvent | undefined,
  mistakeAt?: number,
): StoryLine[] {
  if (check === undefined) return narrate(run, listed);
  const { kind } = run.events.at(-1)!;
  if (kind === "unmet" || kind === "overrun") return [...narrate(run, listed), ...waitLines(run, check)];
  const later = shortened(passagesOf(run, actionsIn(run, check.n, Infinity)), LATER_LINES_MAX, mistakeAt);
  const lines = narrate(run, [...listed, { kind: "plain", actions: [] }, ...later]);
  lines[listed.length].text = reunionText(run);
  return lines;
}

function narrate(run: StoryRun, passages: readonly Passage[]): StoryLine[] {
  const narrator = new Narrator(run, passages);
  return passages.map((each) => ({ text: narrator.tell(each), actions: each.kind === "omitted" ? [] : each.actions }));
}

/** Keeps the beginning, the end, the mistake and the last faults, without which the end would make no sense. */
function shortened(passages: readonly Passage[], most: number, mistakeAt?: number): readonly Passage[] {
  if (passages.length <= most) return passages;
  const first = Math.floor(most / 3);
  const middle = passages.slice(first, first + 1 - most);
  const faults = middle.filter(isFault).slice(-FAULTS_MAX);
  const told: Passage[] = [];
  for (const passage of middle) {
    if (faults.includes(passage) || hasEvent(passage, mistakeAt)) told.push(passage);
    else if (told.at(-1)?.kind === "omitted") told.at(-1)!.actions.push(...passage.actions);
    else told.push({ kind: "omitted", actions: [...passage.actions] });
  }
  return passages.toSpliced(first, middle.length, ...told);
}

function hasEvent({ actions }: Passage, n: number | undefined): boolean {
  return actions.some(({ cause, effects }) => [cause, ...effects].some((event) => event.n === n));
}

function isFault({ actions }: Passage): boolean {
  return actions.some(({ cause }) => ["kill", "crash", "boot"].includes(cause.kind));
}

function legendOf(events: readonly TraceEvent[], listed: readonly Passage[], check: TraceEvent | undefined): string {
  if (listed.length === 0) return "";
  const hasPauses = events.slice(0, check?.n).some(({ kind }) => kind === "pause");
  const opening = check === undefined ? "No" : `Until step ${listed.length + 1}, no`;
  return `${opening} other message arrives${hasPauses ? ", and idle servers are paused" : ""}.`;
}
