/** Words why a run made no progress: who is stuck, where in the code, and which servers are absent. */
import { type NodeId, formatSeconds, type TraceEvent } from "../../engine/trace/event";
import type { Violation } from "../../laws/violation";
import { eventOfViolation } from "../absent-servers";
import type { Stuck } from "../locate/stuck-search";
import { describeAbsentServers } from "./absences";
import { describeRemark } from "./remarks";
import { namesIn } from "./wording";

export function describeStuck(stuck: Stuck, events: readonly TraceEvent[], violation: Violation): string[] {
  const absentFrom = (from: NodeId | undefined): string[] =>
    [describeAbsentServers(events, eventOfViolation(events, violation), from) ?? []].flat();
  switch (stuck.kind) {
    case "locked":
      return [describeRemark(stuck.remark, events)];
    case "facts": {
      const remark = stuck.remark ? [describeRemark(stuck.remark, events)] : [];
      return [...stuck.facts.map(({ text }) => text), ...remark, ...absentFrom(stuck.node ?? violation.servers.at(0))];
    }
    // No leader was elected in time. S0 is a candidate in term 3 (since 1.000 s).
    case "waiting": {
      const { server, text, sinceUs } = stuck.wait;
      return [
        violation.what,
        `${namesIn(events).name(server)} ${text} (since ${formatSeconds(sinceUs)}).`,
        ...absentFrom(server),
      ];
    }
  }
}
