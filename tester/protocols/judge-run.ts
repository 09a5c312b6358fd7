/**
 * Checks a run against all laws that apply to it. Each group of replicas is checked separately against the protocol's
 * laws.
 */
import { groupsIn, GroupView } from "../engine/trace/groups";
import type { EventOf, TraceEvent } from "../engine/trace/event";
import { answeredByTheService } from "../laws/answered-by-the-service";
import { judge, type Judgment, type Law } from "../laws/law";
import { LAWS_OF_ANY_CODE } from "../laws/laws";
import { showsItsPoint } from "../laws/shows-its-point";
import type { LawResult } from "../laws/violation";
import type { Protocol } from "./protocol";
import { lawsOf } from "./protocols";

/** Receives each event of a run in order, and returns a violation if the event shows one. */
type Judge = (event: TraceEvent) => Judgment | undefined;

/** Whether a law is about agreement among replicas, rather than about a service, a scenario or code in general. */
export function isLawOfReplicas(protocol: Protocol, name: string): boolean {
  const others = [...LAWS_OF_ANY_CODE, answeredByTheService, showsItsPoint];
  return lawsOf(protocol).some((law) => law.name === name) && !others.some((law) => law.name === name);
}

/**
 * Returns a function that checks each event of a run against the laws of its protocol and lab part.
 *
 * @param without the names of the laws and demands to turn off
 * @param unchecked the laws and clauses that the program's course doesn't check
 */
export function judgeRun(
  protocol: Protocol,
  labLaws: readonly Law[],
  run: EventOf<"run">,
  without?: readonly string[],
  unchecked?: readonly string[],
): Judge {
  const all = lawsOf(protocol, labLaws);
  const createJudge = (laws: readonly Law[], of = run): Judge => judge(laws, of, without, protocol.voting, unchecked);
  const replicaLaws = lawsOf(protocol).filter(({ name }) => isLawOfReplicas(protocol, name));
  // The tester doesn't ask a killed server for its state, so it can't judge how that server handles its last messages.
  // The laws about replicas therefore stop at the first kill.
  const untilKill = (law: Law): Law => ({ ...law, endsAtKill: replicaLaws.some(({ name }) => name === law.name) });
  if (groupsIn(run).length === 0) return createJudge(all.map(untilKill));
  const wholeRunLawNames = [...LAWS_OF_ANY_CODE, ...labLaws].map(({ name }) => name);
  const wholeRunJudge = createJudge(all.filter(({ name }) => wholeRunLawNames.includes(name)));
  const behaviorLaws = all.filter(({ name }) => name === showsItsPoint.name);
  const views = groupsIn(run).map((group) => new GroupView(run, group));
  const replicated = views.filter(({ group }) => group.isPlain === undefined);
  const groupsJudge = routeToGroups(replicated, (view) =>
    createJudge([...replicaLaws.map(untilKill), ...behaviorLaws], view.run),
  );
  // If a run has no replicas, look for the test's required behavior in the clerks' operations instead.
  const secondJudge = replicated.length > 0 ? groupsJudge : createJudge(behaviorLaws);
  return (event) => wholeRunJudge(event) ?? secondJudge(event);
}

/**
 * Routes each event to its server's group only, so that the cost of an event doesn't depend on the number of groups.
 */
function routeToGroups(views: readonly GroupView[], judgeOf: (view: GroupView) => Judge): Judge {
  const judges = views.map((view): Judge => {
    const groupJudge = judgeOf(view);
    return (event) => toWholeRunViolation(groupJudge(view.local(event)), view);
  });
  const judgeByServer = new Map(views.flatMap(({ group }, i) => group.servers.map((id) => [id, judges[i]] as const)));
  /**
   * For each clerk, the groups that its current operation has called. Each of those groups gets credit for the
   * operation.
   */
  const calledGroups = new Map<number, Set<Judge>>();
  const invokes = new Map<number, TraceEvent>();
  return (event) => {
    if (event.kind === "end") return pickFinalViolation(judges.map((each) => each(event)));
    if (!("server" in event) || event.kind === "arm" || event.kind === "disarm") return undefined;
    const groupJudge = judgeByServer.get(event.server);
    if (groupJudge !== undefined) return groupJudge(event);
    // The remaining events belong to clerks. When an operation returns, each group that it called is shown both its
    // invocation and its result.
    if (event.kind === "invoke") {
      invokes.set(event.server, event);
      calledGroups.set(event.server, new Set());
    }
    if (event.kind === "send" && judgeByServer.has(event.to))
      calledGroups.get(event.server)?.add(judgeByServer.get(event.to)!);
    if (event.kind === "ok")
      for (const each of calledGroups.get(event.server)!) [invokes.get(event.server)!, event].forEach(each);
    return undefined;
  };
}

/**
 * Picks the violation to report. `showsItsPoint` counts only if every group violates it, and other laws if any group
 * does.
 */
function pickFinalViolation(violations: readonly (LawResult | undefined)[]): LawResult | undefined {
  const other = violations.find((violation) => violation !== undefined && violation.law !== showsItsPoint.name);
  return other ?? (violations.includes(undefined) ? undefined : violations[0]);
}

function toWholeRunViolation(violation: Judgment | undefined, view: GroupView): Judgment | undefined {
  if (violation === undefined || violation.law === showsItsPoint.name) return violation;
  const servers = violation.servers.map((id) => view.nodeOf(id));
  return { ...violation, servers, what: `In group ${view.group.name}: ${violation.what}` };
}
