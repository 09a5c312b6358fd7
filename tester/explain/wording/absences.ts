/** Words which servers the tester's faults had taken out of the cluster at an event. */
import { listed } from "../../base/text/shown";
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import { absencesAt, type Absence } from "../absent-servers";
import { namesIn, type Names } from "./wording";

/** `paused`, or `cut off from S0`, where `from` is the server from which we look. */
export function describeAbsence(absence: Absence, from: NodeId, { name }: Names): string {
  if (absence === "disconnected") return "cut off";
  return absence === "partitioned" ? `cut off from ${name(from)}` : absence;
}

function describeAbsences(
  absences: [NodeId, Absence][],
  events: readonly TraceEvent[],
  from: NodeId,
): string | undefined {
  const { name } = namesIn(events);
  const clauses = [...Map.groupBy(absences, ([, absence]) => absence)].map(([absence, all]) => {
    const names = listed(all.map(([id]) => name(id)));
    return `${names} ${all.length === 1 ? "is" : "are"} ${describeAbsence(absence, from, { name })}`;
  });
  return clauses.length === 0 ? undefined : clauses.join(", and ");
}

/** `S1 is cut off, and S2 is paused.` Returns undefined if all servers are up and can reach `from`. */
export function describeAbsentServers(events: readonly TraceEvent[], n: number, from: NodeId = 0): string | undefined {
  const clauses = describeAbsences([...absencesAt(events, n, from)], events, from);
  return clauses && `${clauses}.`;
}

/** `S1 is cut off`: a remark on those of `servers` that a fault has hit, as the first of them sees it. */
export function describeAbsentAmong(
  servers: readonly NodeId[],
  events: readonly TraceEvent[],
  n: number,
): string | undefined {
  const [from] = servers;
  const absences = [...absencesAt(events, n, from)].filter(
    ([id, absence]) => servers.includes(id) && absence !== "killed",
  );
  return describeAbsences(absences, events, from);
}
