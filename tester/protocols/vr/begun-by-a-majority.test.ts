import {
  boot,
  violationIn as findViolation,
  violationAmongFive,
  crash,
  crashMidTurn,
  fire,
  heard,
  state,
  tell,
  type TimedEventData,
  wordsOf,
} from "../../laws/made-trace.fixture";
import { begunByAMajority } from "./begun-by-a-majority";

const violationIn = (...events: TimedEventData[]): object | undefined =>
  wordsOf(findViolation(events, [begunByAMajority]));

test("view 0 needs no majority, but later views do", () => {
  expect(violationIn(state(0, 0, true))).toBeUndefined();
  expect(violationIn(...heard(1, 2), fire(1), state(1, 1, true))).toEqual({
    law: "begun-by-a-majority",
    servers: [1],
    what: "S1 is primary of view 1, but too few other replicas have joined that view.",
    expected: "messages from at least 1 of the 2 other replicas in view 1",
    got: "none",
  });
});

test("an unsolicited message shows that another replica has joined the view", () => {
  expect(violationIn(fire(2), state(2, 1, false), ...tell(2, 1), state(1, 1, true))).toBeUndefined();
});

test("a crash may hide that a replica joined the view", () => {
  const cut: TimedEventData = { kind: "crash", server: 2, incarnation: 1, kept: 1, cut: 3 };
  const [says, arrives] = tell(2, 1);
  expect(violationIn(fire(2), says, cut, arrives, boot(2), state(1, 1, true))).toBeUndefined();
});

test("a primary must hear from two of four others after they have joined the view", () => {
  const joins = (replica: number): TimedEventData[] => [fire(replica), state(replica, 1, false)];
  const begun = (...events: TimedEventData[]) =>
    violationAmongFive(begunByAMajority, [...joins(2), ...tell(2, 1), ...events, state(1, 1, true)]);
  expect(begun(...joins(3), ...tell(3, 1))).toBeUndefined();
  expect(begun(crashMidTurn(3), boot(3), ...tell(3, 1))).toBeUndefined();
  expect(begun(...tell(3, 1), ...joins(3))?.got).toBe("messages from S2");
  expect(begun(crash(3), boot(3), ...tell(3, 1))?.got).toBe("messages from S2");
  expect(begun(crashMidTurn(2), boot(2), ...tell(2, 1))?.got).toBe("messages from S2");
});
