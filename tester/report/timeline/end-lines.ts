/**
 * Chooses the source lines that the timeline page shows for one end of a message (its sender or its receiver), with the
 * values that they read. A turn is a node's handling of one event, and `site` is the line that the failure's report
 * marks.
 *
 * A line may run several times in a turn, as in a loop that sends a request to each peer. The page then shows the
 * values of the pass (the iteration) that belongs to this message.
 */
import type { Site } from "../../explain/locate/site";
import type { RunLines } from "../../explain/replay/lines-that-ran";
import type { RecordedHit } from "../../explain/replay/probed";
import { briefConditionNote } from "../../explain/replay/ran-line";
import type { Recording } from "../../explain/replay/recording";
import { formatValues } from "../html-frame";
import { explainMissingValues } from "./line-values";
import { linesWithoutOtherEntries, type EndLine } from "./service-lines";
import type { MessageEnd } from "./step-ends";

/**
 * A range of a turn's recorded hits (what the probes reported), by their positions. It excludes `after`, and includes
 * `until`.
 */
interface Pass {
  after: number;
  until: number;
}

/** The tester calls this method after every turn, so its lines are only clutter. */
const POLLED_METHOD = /^getState$/i;
/** Matches a statement that only prints. */
const PRINT = /^\s*((console|log|fmt)\.(log|info|warn|error|f?print\w*)|(\w+\.)?(dprint\w*|dlog|debug\w*))\(/i;
const UNFINISHED = "this call hasn't returned";

/**
 * Returns the lines that ran in the end's turn, each with its values and a note. The values come from the last
 * execution within the chosen pass, or else from the turn's last execution, unless that is in another pass.
 */
export function collectEndLines(recording: Recording, end: MessageEnd, site: Site | undefined): EndLine[] {
  const runLines = recording.lines;
  const { turn } = end;
  const isAtSite = site !== undefined && runLines.turnAt(site.n) === turn;
  const pass = (isAtSite ? passOfSite(runLines, end, site) : undefined) ?? passOfRequest(runLines, end);
  return (isAtSite && !site.listing ? runLines.linesOf(turn) : linesWithoutOtherEntries(recording, turn)).map((ran) => {
    const { file, line, text, within, part } = ran;
    // A "continuation" line continues a statement from an earlier line, which shows the statement's values.
    const allExecutions = part === "continuation" ? [] : runLines.executionsOf(turn, ran);
    const inPass = allExecutions.filter(([{ position }]) => pass && pass.after < position && position <= pass.until);
    const executions = inPass.length > 0 ? inPass : allExecutions;
    const valuesIn = (execution: RecordedHit[] | undefined): string =>
      formatValues(runLines.valuesOf(turn, ran, execution ?? []));
    const shown = allExecutions.length === 0 ? undefined : (inPass.at(-1) ?? runLines.lastExecution(turn, ran));
    const missing = part === "continuation" ? undefined : explainMissingValues(runLines, turn, ran, shown, pass?.until);
    const values = missing === undefined ? valuesIn(shown) : "";
    const varies = values !== "" && executions.some((each) => valuesIn(each) !== values);
    const outcome = briefConditionNote(ran);
    const note = [varies && "the last of several passes", missing, outcome].filter(Boolean).join("; ");
    const isUnfinished = PRINT.test(text) && runLines.hasStoppedAt(turn, ran);
    return { file, line, text, within, part, values, note: isUnfinished ? UNFINISHED : note };
  });
}

/** Drops finished prints (with their continuation lines), the bodies of printing functions, and `getState`. */
export function withoutClutter(lines: readonly EndLine[]): EndLine[] {
  let isPrint = false;
  return lines.filter(({ text, part, note, within: { name = "" } }) => {
    if (part !== "continuation") isPrint = PRINT.test(text) && note !== UNFINISHED;
    return !isPrint && !POLLED_METHOD.test(name) && !PRINT.test(`${name}(`);
  });
}

/**
 * Returns the recorded hits that led to one request. This works only if the code began to wait for a reply once for
 * each request that the turn sent, so that the nth wait ends the nth pass. Otherwise it returns undefined.
 */
function passOfRequest(runLines: RunLines, { event, turn }: MessageEnd): Pass | undefined {
  const sends = turn.effects.filter(({ kind }) => kind === "send");
  const waits = runLines
    .hitsOf(turn)
    .filter(({ probe, result }) => probe.kind === "wait" && result.includes(" reply "));
  // If a function waits for a reply and its caller waits for that function, both waits name the same reply. Keep only
  // the last of them.
  const lastWaits = waits.filter(({ result }, i) => replyIn(result) !== replyIn(waits.at(i + 1)?.result));
  const i = sends.indexOf(event);
  if (i < 0 || lastWaits.length !== sends.length) return undefined;
  return { after: i === 0 ? -1 : lastWaits[i - 1].position, until: lastWaits[i].position };
}

/** Returns the third word of a wait's report, which identifies the reply that it waits for. */
function replyIn(wait: string | undefined): string | undefined {
  return wait?.split(" ")[2];
}

/**
 * If the failure's marked line ran several times, returns the recorded hits that led to the execution that the code
 * frame shows. The values of other passes would contradict the frame.
 */
function passOfSite(runLines: RunLines, { turn }: MessageEnd, site: Site): Pass | undefined {
  const executions = runLines.executionsOf(turn, site);
  const isFramed = (execution: RecordedHit[]): boolean =>
    runLines.valuesOf(turn, site, execution).every(({ value }, i) => site.values?.at(i)?.value.startsWith(value));
  const i = executions.findLastIndex(isFramed);
  if (i < 0 || (executions.length === 1 && !runLines.isInOtherPass(executions[i]))) return undefined;
  return { after: i === 0 ? -1 : executions[i - 1].at(-1)!.position, until: executions[i].at(-1)!.position };
}
