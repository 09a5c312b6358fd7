/** Uses of `raftlab/kit` that compile with version 0.3. */
import { keyValueLaw, law, type EventOf, type LawHandlers, type TraceEvent } from "raftlab/kit";

const handlers: LawHandlers = { fault: ({ verb, text }) => (verb === "heal" ? undefined : text) };
const laws = [law("Nothing breaks", { often: "a fault." }, () => handlers)];
laws.push(keyValueLaw);
export const causes: string[] = laws.map(({ often }) => often);

const cut: EventOf<"fault"> = { n: 1, atUs: 0, kind: "fault", verb: "disconnect", fault: 1, text: "S1 is cut off" };
export const trace: TraceEvent[] = [cut, { n: 2, atUs: 5, kind: "fault", verb: "release", fault: 0, text: "" }];
export const findings = trace.map((event) => event.kind === "fault" && handlers.fault?.(event));
