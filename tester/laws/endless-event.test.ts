import type { Thrown } from "../engine/trace/event";
import { violationIn } from "./made-trace.fixture";

const judgeThrow = (error: Partial<Thrown>) =>
  violationIn([{ kind: "throw", server: 1, error: { how: "endless", text: "", frames: [], ...error } }]);

test("an infinite loop is reported with its line", () => {
  const found = judgeThrow({ text: "while (votes < 2)", frames: ["at Raft.elect (raft.ts:31:5)", "at raft.ts:8:3"] });
  expect(found).toMatchObject({
    law: "endless-event",
    servers: [1],
    what: "S1 is stuck in a loop at raft.ts:31: while (votes < 2)",
  });
  expect(found?.often).toContain("No reply or timer");
});

test("the hint for a busy wait explains that the clock doesn't advance", () => {
  const found = judgeThrow({ how: "busy-wait", text: "while (Date.now() < end)", frames: ["at raft.ts:8:3"] });
  expect(found?.what).toBe("S1 is stuck in a loop at raft.ts:8: while (Date.now() < end)");
  expect(found?.often).toContain("The clock doesn't advance while your code runs");
});

test("an endless chain of calls is reported with the function's name", () => {
  const found = judgeThrow({ frames: ["at again (raft.ts:8:3)"] });
  expect(found?.what).toBe("S1 is stuck in an endless chain of calls: again at raft.ts:8 keeps being called.");
});

test.each([
  [[], "a function"],
  [["at raft.ts:18:13"], "a function at raft.ts:18"],
  [["at async Raft.tick (raft.ts:18:13)"], "Raft.tick at raft.ts:18"],
  [["at tick (raft.go:18)"], "tick at raft.go:18"],
])("the stack %j names %s", (frames, name) => {
  expect(judgeThrow({ frames })).toMatchObject({
    what: `S1 is stuck in an endless chain of calls: ${name} keeps being called.`,
    expected: "",
    got: "",
  });
});
