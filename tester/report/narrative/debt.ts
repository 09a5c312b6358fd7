/** Finds where the story of a failure of progress begins: at the entry, request or election that was owed. */
import type { TraceEvent } from "../../engine/trace/event";
import type { Violation } from "../../laws/violation";
import type { NarratedRun } from "./narrated-run";

export interface Owed {
  event: TraceEvent;
  /** Follows the sentence of that event's step. */
  remark: string;
}

export function findOwed(run: NarratedRun, { law, debt, servers, traffic }: Violation): Owed | undefined {
  if (debt === undefined) return undefined;
  const { sinceUs, index } = debt;
  const owed = (event: TraceEvent | undefined, remark: string): Owed | undefined => event && { event, remark };
  switch (law) {
    case "agreement": {
      const accepted = run.eventsOf("started").filter(({ isLeader }) => isLeader);
      const entry =
        index === undefined
          ? accepted.findLast(({ atUs }) => atUs >= sinceUs)
          : accepted.findLast((each) => each.index === index);
      return owed(entry, "This entry is owed.");
    }
    case "leader":
      return owed(
        run.states.find(({ atUs, server }) => atUs >= sinceUs && servers.includes(server)),
        "A leader is owed.",
      );
    case "operation":
      return owed(servers[0] < run.servers ? undefined : run.last(servers[0], "invoke"), "An answer is owed.");
    case "traffic": {
      const sent = traffic?.link && run.eventsOf("send", traffic.link.from);
      return owed(
        sent?.find(({ atUs, to }) => atUs >= sinceUs && to === traffic!.link!.to),
        "The count begins.",
      );
    }
    default:
      return undefined;
  }
}
