import { checkLabsTaken } from "../../cli/course-numbers";
import { courseEditionOf } from "./course-edition";

const olderRaft = (lab: string) => `import "6.5840/labrpc"\n// For ${lab}:\nSnapshotValid bool`;
const EDITIONS = {
  2023: courseEditionOf([{ name: "raft/raft.go", text: olderRaft("2D") }]),
  2024: courseEditionOf([{ name: "raft/raft.go", text: olderRaft("3D") }]),
  2025: courseEditionOf([{ name: "kvsrv1/server.go", text: "package kvsrv" }]),
};

function answerTo(year: keyof typeof EDITIONS, word: string): string {
  try {
    checkLabsTaken([word], "repo", EDITIONS[year]);
    return "runs";
  } catch (error) {
    return (error as Error).message;
  }
}

test.each<[keyof typeof EDITIONS, string, RegExp]>([
  [2025, "3a", /Run: make test-2a IMPL=repo$/],
  [2025, "3d", /Run: make test-2d /],
  [2025, "3", /Run: make test-2 /],
  [2025, "4a", /^runs$/],
  [2024, "4b", /Run: make test-3b /],
  [2024, "3a", /^runs$/],
  [2023, "4b", /no grade\. raftlab doesn't take MapReduce, .* the shard labs before 2025\.$/],
])("a student of %i asks for %s", (year, word, answer) => {
  expect(answerTo(year, word)).toMatch(answer);
});
