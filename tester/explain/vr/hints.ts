/** What a failure of Viewstamped Replication is likely to come from, where no broken rule was seen. Hints only. */
import type { Violation } from "../../laws/violation";
import type { Finding } from "../finding";
import { isAboutProgress } from "../ranking";
import { nameOf, type EventOf, type NodeId, type TraceEvent } from "../../engine/trace/event";
import { readBesideTheLog, readTwice } from "../clerk-reads";
import { hasSnapshotAt, placesOf } from "../command-indices";
import type { RuleName } from "./rule";

type Hint = Pick<Finding<RuleName>, "rule" | "what"> & Partial<Finding<RuleName>>;

/** What a law or a demand points at by itself. */
const LAWS: { readonly [law: string]: RuleName } = {
  "index-of-start": "start-keeps-its-word",
  "start-keeps-its-promise": "start-keeps-its-word",
  "applied-in-order": "executed-in-order",
  "killed-is-silent": "silent-when-killed",
  "committed-by-a-majority": "commit-needs-f-backups",
  "one-leader-a-term": "primary-by-turns",
  "begun-by-a-majority": "majority-of-logs",
  "snapshots-cover-what-was-applied": "checkpoint-and-log-fit",
};

/** So long a view without a primary isn't just about to begin. */
const STUCK_US = 2_000_000;

export function suspicions(events: readonly TraceEvent[], servers: number, violation: Violation): Finding<RuleName>[] {
  const { n, atUs, servers: who, what } = violation;
  const hint =
    ofLaw(violation) ??
    ofClients(events, servers, violation) ??
    ofProgress(events, servers, violation) ??
    ofShiftedLog(events, servers, violation) ??
    ofOthers(events, violation);
  return hint === undefined ? [] : [{ n, atUs, servers: who, ...hint, isHint: true }];

  function ofLaw({ law }: Violation): Hint | undefined {
    const isIndex = law === "submission" && /start's index/.test(what);
    const rule = isIndex ? "start-keeps-its-word" : LAWS[law];
    return rule && { rule, what: sentence(what) };
  }
}

const sentence = (what: string): string => what.replace(/\.$/, "");

/** What clients were told that can't be. */
function ofClients(events: readonly TraceEvent[], servers: number, violation: Violation): Hint | undefined {
  const found = readTwice(events, servers, violation);
  if (found === undefined) {
    const read = readBesideTheLog(events, servers, violation);
    return read && { rule: "reads-see-all-writes", ...read };
  }
  const { isOnceElsewhere, ...hint } = found;
  return { rule: isOnceElsewhere ? "state-from-the-log-alone" : "operation-executed-once", ...hint };
}

/** A replica executes an operation in the place of an earlier one: it lacks what stands between. */
function ofShiftedLog(events: readonly TraceEvent[], servers: number, { law, n }: Violation): Hint | undefined {
  const last = events[n];
  if (law !== "same-command-same-index" || last.kind !== "apply") return undefined;
  const { index } = last;
  const first = events.find((event) => event.kind === "apply" && event.index === index) as EventOf<"apply">;
  for (const { server, command, ...at } of [last, first]) {
    const places = placesOf(command, events);
    const place = Math.min(...places);
    if (places.length === 0 || place <= index) continue;
    const isCovered = hasSnapshotAt(place - 1, events);
    const name = nameOf(server, servers);
    const what = `${name} executes operation ${place} as operation ${index}`;
    return {
      rule: isCovered ? "checkpoint-and-log-fit" : "prepared-in-order",
      servers: [server],
      n: at.n,
      atUs: at.atUs,
      what: isCovered ? `${what}: it lacks the checkpoint up to ${place - 1}` : what,
    };
  }
  return undefined;
}

/** Other operations than before stand at an index: after a crash its memory is to blame, else the choice of the log. */
function ofOthers(events: readonly TraceEvent[], { law, what }: Violation): Hint | undefined {
  if (law === "shows-its-point" && /checkpoint/.test(what))
    return { rule: "checkpoint-and-log-fit", what: sentence(what) };
  if (law !== "same-command-same-index") return undefined;
  const hasCrashes = events.some(({ kind }) => kind === "crash");
  const hasChanges = events.some((event) => event.kind === "state" && event.isLeader && event.term > 0);
  const others = hasChanges ? "best-log-wins" : "prepared-in-order";
  return { rule: hasCrashes ? "recovering-takes-no-part" : others, what: sentence(what) };
}

/** Nothing goes on: without a primary the view doesn't change; with one, somebody doesn't follow. */
function ofProgress(events: readonly TraceEvent[], servers: number, violation: Violation): Hint | undefined {
  if (!isAboutProgress(violation)) return undefined;
  const states = new Map<NodeId, EventOf<"state">>();
  for (const event of events) {
    if (event.kind === "boot" || event.kind === "crash") states.delete(event.server);
    if (event.kind === "state") states.set(event.server, event);
  }
  const byView = [...states.values()].sort((a, b) => b.term - a.term || Number(b.isLeader) - Number(a.isLeader));
  const [latest] = byView;
  const what = sentence(violation.what);
  if (latest === undefined || violation.law === "leader") return { rule: "silence-changes-the-view", what };
  if (!latest.isLeader && violation.atUs - latest.atUs > STUCK_US) {
    const { server, n, atUs, term } = latest;
    const waits = `${nameOf(server, servers)} has been in view ${term} since then, and nobody is its primary`;
    return { rule: "silence-changes-the-view", n, atUs, servers: [server], what: waits };
  }
  const primary = byView.find(({ isLeader }) => isLeader);
  if (primary === undefined) return { rule: "silence-changes-the-view", what };
  const behind = behindOf(primary.server, events, servers);
  const isByOne = behind.length > 0 && behind.every((missing) => missing === 1);
  return { rule: isByOne ? "commit-told-to-backups" : "state-transfer-catches-up", what };
}

/** How many operations less than a primary those replicas have executed that are behind, and that messages reach. */
function behindOf(primary: NodeId, events: readonly TraceEvent[], servers: number): number[] {
  const applied = new Map<NodeId, number>();
  for (const event of events) {
    if (event.kind === "deliver" && event.server < servers && !applied.has(event.server)) applied.set(event.server, 0);
    if (event.kind === "apply" || event.kind === "applySnapshot") applied.set(event.server, event.index);
  }
  const most = applied.get(primary) ?? 0;
  return [...applied.values()].map((index) => most - index).filter((missing) => missing > 0);
}
