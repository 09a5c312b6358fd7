import {
  boot,
  breach as breachOf,
  fire,
  heard,
  state,
  tell,
  wordsOf,
  type TimedHappening,
} from "../../laws/made-trace.fixture";
import { begunByAMajority } from "./begun-by-a-majority";

const breach = (...told: TimedHappening[]): object | undefined => wordsOf(breachOf(told, [begunByAMajority]));

test("view 0 needs no majority, but later views do", () => {
  expect(breach(state(0, 0, true))).toBeUndefined();
  expect(breach(...heard(1, 2), fire(1), state(1, 1, true))).toEqual({
    law: "begun-by-a-majority",
    servers: [1],
    what: "S1 is primary of view 1, but too few other replicas have joined that view.",
    expected: "messages from at least 1 of the 2 other replicas in view 1",
    got: "none",
  });
});

test("an unsolicited message shows that another replica has joined the view", () => {
  expect(breach(fire(2), state(2, 1, false), ...tell(2, 1), state(1, 1, true))).toBeUndefined();
});

test("a crash may hide that a replica joined the view", () => {
  const cut: TimedHappening = { kind: "crash", server: 2, incarnation: 1, kept: 1, cut: 3 };
  const [says, arrives] = tell(2, 1);
  expect(breach(fire(2), says, cut, arrives, boot(2), state(1, 1, true))).toBeUndefined();
});
