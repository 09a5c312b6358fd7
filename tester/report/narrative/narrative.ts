/**
 * Writes the narrative of a counterexample (a short list of steps that reproduces a failure): numbered sentences that
 * cover its whole trace, much as the Raft paper explains its Figure 8.
 *
 * The trace is cut into actions (one input at a node, and its effects), which are grouped into passages. Each passage
 * becomes one line. After the counterexample's own steps comes the final check, in which the tester ends all faults and
 * waits for progress.
 */
import { findSituation } from "../../engine/trace/edit";
import { formatSeconds, type EventOf, type TraceEvent } from "../../engine/trace/event";
import { FINAL_CHECK } from "../../engine/trace/steps";
import { messagePhrasesIn } from "../../explain/wording/story/message-phrases";
import { collectActions, eventsOfActions } from "./actions";
import { describeHealedCluster, summarizeWait, type NarrativeLine } from "./ending";
import { Narrator } from "./narrator";
import { groupIntoPassages, type Passage } from "./passages";
import { NarratedRun } from "./narrated-run";

export interface Narrative {
  run: NarratedRun;
  lines: NarrativeLine[];
  /** Says what the lines leave out. */
  legend: string;
}

/** The most lines for the counterexample's own steps, and for what follows them if the run isn't stuck. */
const LINES_MAX = 60;
const LATER_LINES_MAX = 6;
/** The most lines about kills, crashes and boots that are added to those. */
const FAULTS_MAX = 3;

/** Returns the narrative's lines. They refer to each other as steps, so number them from 1. The text is untrusted. */
export function buildNarrativeTexts(events: readonly TraceEvent[], mistakeAt?: number): string[] {
  return buildNarrative(events, mistakeAt).lines.map(({ text }) => text);
}

/**
 * @param mistakeAt the number of the event that the diagnosis blames. It is retained even if the narrative is
 *   shortened.
 */
export function buildNarrative(events: readonly TraceEvent[], mistakeAt?: number): Narrative {
  const run = new NarratedRun(messagePhrasesIn(events));
  if (findSituation((events[0] as EventOf<"run">).edits)) return { run, lines: listSteps(events), legend: "" };
  const finalCheck = events.find((event) => event.kind === "step" && event.text === FINAL_CHECK);
  const stepPassages = shortenPassages(
    groupIntoPassages(run, collectActions(run, 0, finalCheck?.n ?? Infinity)),
    LINES_MAX,
    mistakeAt,
  );
  return {
    run,
    lines: buildLines(run, stepPassages, finalCheck, mistakeAt),
    legend: describeOmissions(events, stepPassages, finalCheck),
  };
}

/** A situation has thousands of messages, so its narrative is the steps that its script names. */
function listSteps(events: readonly TraceEvent[]): NarrativeLine[] {
  const steps = events.filter((event) => event.kind === "step");
  const texts = steps.map(({ atUs, text }) => `From ${formatSeconds(atUs)}: ${text}.`);
  return ["The servers start.", ...texts].map((text) => ({ text, actions: [] }));
}

function buildLines(
  run: NarratedRun,
  stepPassages: readonly Passage[],
  finalCheck: TraceEvent | undefined,
  mistakeAt?: number,
): NarrativeLine[] {
  if (finalCheck === undefined) return narrate(run, stepPassages);
  const { kind } = run.events.at(-1)!;
  // The run got stuck or exceeded a budget during the final check, so the long wait is summarized.
  if (kind === "unmet" || kind === "overrun") return [...narrate(run, stepPassages), ...summarizeWait(run, finalCheck)];
  const later = shortenPassages(
    groupIntoPassages(run, collectActions(run, finalCheck.n, Infinity)),
    LATER_LINES_MAX,
    mistakeAt,
  );
  // The empty passage reserves a line number for the sentence about the healed cluster, so that later lines refer to
  // the right numbers.
  const lines = narrate(run, [...stepPassages, { kind: "plain", actions: [] }, ...later]);
  lines[stepPassages.length].text = describeHealedCluster(run);
  return lines;
}

function narrate(run: NarratedRun, passages: readonly Passage[]): NarrativeLine[] {
  const narrator = new Narrator(run, passages);
  return passages.map((each) => ({
    text: narrator.narrate(each),
    actions: each.kind === "omitted" ? [] : each.actions,
  }));
}

/** Keeps the beginning, the end, the mistake and the last faults, without which the end would make no sense. */
function shortenPassages(passages: readonly Passage[], maxLines: number, mistakeAt?: number): readonly Passage[] {
  if (passages.length <= maxLines) return passages;
  const first = Math.floor(maxLines / 3);
  // Keep the first third and about the last two thirds of `maxLines`. In between, consecutive passages merge into one
  // that is "omitted".
  const middle = passages.slice(first, first + 1 - maxLines);
  const faults = middle.filter(isFault).slice(-FAULTS_MAX);
  const retained: Passage[] = [];
  for (const passage of middle) {
    if (faults.includes(passage) || eventsOfActions(passage.actions).some(({ n }) => n === mistakeAt))
      retained.push(passage);
    else if (retained.at(-1)?.kind === "omitted") retained.at(-1)!.actions.push(...passage.actions);
    else retained.push({ kind: "omitted", actions: [...passage.actions] });
  }
  return passages.toSpliced(first, middle.length, ...retained);
}

function isFault({ actions }: Passage): boolean {
  return actions.some(({ cause }) => ["kill", "crash", "boot"].includes(cause.kind));
}

function describeOmissions(
  events: readonly TraceEvent[],
  stepPassages: readonly Passage[],
  finalCheck: TraceEvent | undefined,
): string {
  if (stepPassages.length === 0) return "";
  const hasPauses = events.slice(0, finalCheck?.n).some(({ kind }) => kind === "pause");
  const opening = finalCheck === undefined ? "No" : `Until step ${stepPassages.length + 1}, no`;
  return `${opening} other message arrives${hasPauses ? ", and idle servers are paused" : ""}.`;
}
