import { boot, breach, crash, state, wordsOf } from "../../../laws/made-trace.fixture";
import { beginsAsFollower } from "./begins-as-follower";

test("a server that has restarted leads the term that it led before", () => {
  expect(wordsOf(breach([state(0, 3, true), crash(0), boot(0), state(0, 3, true)], [beginsAsFollower]))).toEqual({
    law: "begins-as-follower",
    servers: [0],
    what: "S0 leads term 3 again after a restart.",
    expected: "a later term than 3, which S0 led before its crash",
    got: "term 3, which it had led since 0.100 s",
  });
});

test("it follows, and leads a later term; without a crash it may come back to its own", () => {
  expect(
    breach([state(0, 3, true), crash(0), boot(0), state(0, 3, false), state(0, 4, true)], [beginsAsFollower]),
  ).toBeUndefined();
  expect(breach([state(0, 3, true), state(0, 3, false), state(0, 3, true)], [beginsAsFollower])).toBeUndefined();
});
