import type { EventData } from "../engine/trace/event";
import { FAILED, VIOLATION } from "../run/result.fixture";
import { isAnotherMistake } from "./cause-link";
import { RULES } from "./raft/rule";
import { runReportOf } from "./wording/failure";

const apply = (server: number, index: number): EventData => ({ kind: "apply", server, index, command: "1" });
const ACCEPT_2: EventData = { kind: "started", server: 1, index: 2, term: 1, isLeader: true };
const REBOOT: EventData = { kind: "boot", server: 0, incarnation: 2 };
const reply = (from: number): EventData => ({ kind: "return", server: 2, from, call: 1 });
const THROW = { kind: "throw", server: 2 } as EventData;

/** S0 makes its mistake as it applies index 1. The last event is the failure. */
test.each<[string, EventData[], boolean]>([
  ["nothing came between", [apply(1, 5)], false],
  [
    "its server has since applied a later command with a majority",
    [ACCEPT_2, apply(0, 2), apply(1, 2), apply(1, 5)],
    true,
  ],
  ["only the others have", [ACCEPT_2, apply(1, 2), apply(2, 2), apply(1, 5)], false],
  ["its server has done so alone", [ACCEPT_2, apply(0, 2), apply(1, 5)], false],
  ["it has restarted from its disk since", [ACCEPT_2, apply(0, 2), apply(1, 2), REBOOT, apply(1, 5)], false],
  ["the failure is about the same entry", [ACCEPT_2, apply(0, 2), apply(1, 2), apply(2, 1)], false],
  ["another server throws at its message", [reply(0), THROW], false],
  ["another server throws at a third one's message", [reply(1), THROW], true],
])("whether it is another mistake, if %s", (_, later, expected) => {
  const all = [{ kind: "run", servers: 3, protocol: "raft" } as EventData, apply(0, 1), ...later];
  const events = all.map((event, n) => ({ ...event, n, atUs: n }));
  const run = { ...FAILED, violation: { ...VIOLATION, n: events.length - 1 } };
  const broken = { rule: "one-vote-a-term", ...RULES["one-vote-a-term"], servers: [0], n: 1, atUs: 1, what: "S0 errs" };
  const report = runReportOf(run, { broken: [broken], waiting: [], hidden: [], readAgain: "" });
  expect(isAnotherMistake(report, events)).toBe(expected);
});
