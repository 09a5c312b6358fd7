/**
 * Selects the source lines that the timeline page shows for one client request to a replicated service. In one turn (a
 * node's handling of one event), a service may apply many entries, so these functions leave out the lines and values
 * that belong to other requests.
 */
import type { TraceEvent } from "../../engine/trace/event";
import type { LoggedTurn } from "../../explain/replay/logged-turns";
import { briefConditionNote, type RanLine } from "../../explain/replay/ran-line";
import type { Recording } from "../../explain/replay/recording";
import { RequestHits } from "../../explain/service/request-hits";
import { formatValues, type FrameLine } from "../html-frame";

export type EndLine = Pick<RanLine, "file" | "line" | "text" | "within" | "part"> & Pick<FrameLine, "values" | "note">;

export function isServiceRun([run]: readonly TraceEvent[]): boolean {
  return run.kind === "run" && run.role !== "raft";
}

/**
 * Returns the service's lines for a client's request that arrives, for an entry, or for a reply. Those of a reply go
 * back to its request's arrival. Returns undefined for any other event.
 */
export function collectRequestLines(run: Recording, event: TraceEvent): EndLine[] | undefined {
  if (!isServiceRun(run.events)) return undefined;
  const requestSteps = RequestHits.of(run);
  // A try is one arrival of a request at a server. A reply shows the lines of its whole try.
  const answered = event.kind === "answer" ? requestSteps.service.tryAt(event.n) : undefined;
  const lines =
    answered === undefined ? requestSteps.listAt(event) : requestSteps.listTry(requestSteps.ofTry(answered));
  if (lines === undefined || lines.length === 0) return undefined;
  return lines.map((each) => ({
    ...each,
    values: formatValues(each.values),
    note: briefConditionNote(each),
  }));
}

/**
 * Returns the lines that ran in a turn. If the service processed log entries in that turn, its own lines are about
 * other requests, so only the replica's lines are returned.
 */
export function linesWithoutOtherEntries(run: Recording, turn: LoggedTurn): RanLine[] {
  const tasks = isServiceRun(run.events) ? RequestHits.of(run).tasks : undefined;
  const lines = run.lines.linesOf(turn);
  return tasks?.hasPass(turn) ? lines.filter((line) => !tasks.isInService(line)) : lines;
}
