/** The class that `make demo` grades: a correct, a buggy and an unfinished submission. */
import { protocolOfLab } from "../../../tester/course/registry";
import { allMutants, bankOf, sourcesOf } from "../../programs/bank";
import type { Sources } from "../../programs/change";
import { unfinished } from "../classroom/unfinished";

export const DEMO_LAB = "2a";

interface DemoSubmission {
  name: "right" | "wrong" | "unfinished";
  about: string;
  sources: Sources;
}

/** Returns the submissions, in the course's dialect of Raft if it has one. */
export function demoClass(): DemoSubmission[] {
  const [reference] = bankOf(protocolOfLab(DEMO_LAB)).variants;
  const right = sourcesOf(reference);
  const bug = allMutants.find(({ name }) => name === "two-votes-a-term")!;
  const wrong = sourcesOf({ ...reference, changes: [...reference.changes, ...bug.changes] });
  const gap = unfinished(right).find(({ name }) => name === "without-raft-requestvote")!;
  return [
    { name: "right", about: "the reference solution", sources: right },
    { name: "wrong", about: "a server may vote twice in a term", sources: wrong },
    { name: "unfinished", about: "requestVote isn't written yet", sources: gap.sources },
  ];
}
