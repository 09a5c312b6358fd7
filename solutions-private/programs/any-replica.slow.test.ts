/** The protocol under a store is recognized without a flag. */
import { collectForLabs } from "../../tester/grade/candidate/for-labs";
import { folderWith, RENAMED, solutionIn, STARTERS, type Files } from "./any-replica.fixture";

test.each<[string, Files, string[], string | undefined]>([
  ["Raft's files", solutionIn("raft"), ["3a"], undefined],
  ["Paxos's files", solutionIn("px"), ["3a", "3b"], "px"],
  ["VR's files", solutionIn("vr"), ["3a"], "vr"],
  ["Raft's files beside an unused Paxos", { ...solutionIn("px"), ...solutionIn("raft") }, ["3a"], undefined],
  ["Paxos's files beside an unused Raft", { ...solutionIn("raft"), ...solutionIn("px") }, ["3a"], "px"],
  ["an untouched repository", STARTERS, ["3a"], undefined],
  ["a repository with a store on VR", { ...STARTERS, ...solutionIn("vr", "starter/vr") }, ["3a"], "vr"],
  ["that repository, for another service", { ...STARTERS, ...solutionIn("vr", "starter/vr") }, ["4a"], undefined],
  [
    "a repository with two stores",
    { ...solutionIn("raft", "starter"), ...solutionIn("px", "starter/px") },
    ["3a"],
    undefined,
  ],
  [
    "that repository, with Paxos's part",
    { ...solutionIn("raft", "starter"), ...solutionIn("px", "starter/px") },
    ["px-1", "3a"],
    "px",
  ],
  ["renamed handlers, with Paxos's part", RENAMED, ["px-1", "3a"], "px"],
  ["Paxos's files, with Raft's part", solutionIn("px"), ["2a", "3a"], undefined],
])("the protocol under the service in %s", (_, files, labs, protocol) => {
  const found = collectForLabs(folderWith(files), labs);
  expect([found.protocol, found.problem, found.doubt]).toEqual([protocol, undefined, undefined]);
});
