import { boot, breach, crash, state, wordsOf } from "../../../laws/made-trace.fixture";
import { beginsAsFollower } from "./begins-as-follower";

test("reports a server that leads the same term again after a restart", () => {
  expect(wordsOf(breach([state(0, 3, true), crash(0), boot(0), state(0, 3, true)], [beginsAsFollower]))).toEqual({
    law: "begins-as-follower",
    servers: [0],
    what: "S0 leads term 3 again after a restart.",
    expected: "a later term than 3, which S0 led before its crash",
    got: "term 3, which it had led since 0.100 s",
  });
});

test("a server may lead a later term after a restart, or the same term again without one", () => {
  expect(
    breach([state(0, 3, true), crash(0), boot(0), state(0, 3, false), state(0, 4, true)], [beginsAsFollower]),
  ).toBeUndefined();
  expect(breach([state(0, 3, true), state(0, 3, false), state(0, 3, true)], [beginsAsFollower])).toBeUndefined();
});
