/** Uses of `raftlab/kit` that compile with version 0.4. */
import { lab, law, type EventOf, type LawData, type LawHandlers, type NodeId } from "raftlab/kit";

const sizesOf = ({ sides }: Extract<EventOf<"fault">, { verb: "partition" }>): number[] =>
  sides.map((side) => side.length);

function nodesOf(event: EventOf<"fault">): readonly NodeId[] {
  if (event.verb === "disconnect") return event.nodes.filter((node) => node > 0);
  if (event.verb === "partition") return sizesOf(event);
  return "link" in event ? event.link : [];
}

const annotated: LawHandlers = { fault: (event) => (event.verb === "network" ? event.profile : undefined) };
annotated.fault?.({ n: 1, atUs: 0, kind: "fault", verb: "cut", link: [0, 1], fault: 1, text: "" });

const data: LawData = { isSafety: false };
const kept: { nodes: readonly NodeId[]; isNew?: boolean }[] = [];
const inline = law("Nobody is cut off", data, () => ({
  fault(event) {
    if (event.verb === "disconnect") kept.push(event, { ...event, isNew: true });
    return annotated.fault?.(event) ?? { what: event.text, servers: nodesOf(event) };
  },
}));

export default lab({
  title: "faults",
  scenarios: {},
  laws: [{ ...inline, often: undefined }, law("Calm", {}, () => annotated)],
});
