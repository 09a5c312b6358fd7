/** Tests that unlucky random draws reach a program in Go, however it draws. */
import { findScenario } from "../../tester/course/registry";
import { testIf } from "../../tester/dev/skip.fixture";
import { printStepListEdit } from "../../tester/engine/trace/edit";
import type { Step } from "../../tester/engine/trace/steps";
import { runOnce } from "../../tester/run/run-once";
import { loaded } from "./built.fixture";
import { changedReference, HAS_GO } from "./forms.fixture";

const withGo = testIf(HAS_GO, "no Go");

/** Each draws below 6,400. */
const DRAWS = [
  "rand.Intn(6400)",
  "rand.Int63() % 6400",
  "rand.Uint32() % uint32(limit)",
  "int64(time.Duration(rand.Int63()) % (6400 * time.Nanosecond))",
  "rand.Float64() * 6400",
  "rand.Float32() * 6400",
  "rand.New(rand.NewSource(time.Now().UnixNano())).Int31n(6400)",
  "v2.IntN(limit)",
  "v2.Uint64N(6400)",
  "v2.N(limit)",
];

const ID = "rand.Int63n(1 << 62)";

const DRAWS_FILE = `package raft

import (
	"fmt"
	"math/rand"
	v2 "math/rand/v2"
	"time"
)

var limit = 6400

var timeout = time.Duration(300+rand.Intn(300)) * time.Millisecond

func printDraws() {
	int := "a name that hides a type"
	_, _ = int, rand.Uint64()%(1<<63)
	rand.Intn(2)
	defer rand.Intn(2)
	fmt.Println(${ID}, ${DRAWS.join(", ")})
}
`;

withGo("a hasty server's draws are low, and a timeout that is drawn once fails after close draws", async () => {
  const files = changedReference([
    ["raft/draws.go", "", DRAWS_FILE],
    ["raft/raft.go", "(int, int, bool) {\n", "(int, int, bool) {\nprintDraws()\n"],
    [
      "raft/raft.go",
      "Add(timeoutMin + time.Duration(rand.Int63n(int64(timeoutSpread))))",
      "Add(timeout)\n_ = rand.Int",
    ],
  ]);
  const program = await loaded(files, "2b");
  const commands = [0, 1].map((node): Step => ({ kind: "commands", node, count: 1, bytes: 0 }));
  const edits = printStepListEdit({ servers: 3, snapshotBytes: 0, steps: [{ kind: "hasty", node: 0 }, ...commands] });
  const { trace } = await runOnce(program, findScenario("2b", "random-faults")!, 1, edits);
  const [[id, ...hasty], [, ...fair]] = trace.events.flatMap((event) =>
    event.kind === "log" ? [event.text.split(" ").map(Number)] : [],
  );
  expect(hasty.map((value) => value < 100)).toEqual(DRAWS.map(() => true));
  expect(fair.filter((value) => value < 100).length).toBeLessThan(3);
  expect(id).toBeGreaterThan(2 ** 40);

  const { outcome } = await runOnce(program, findScenario("2a", "servers-in-step")!, 1, "");
  expect(outcome.violation?.law).toBe("leader");
});
