import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { scenariosOf } from "../course/registry";
import { tokenOf } from "../course/token";
import type { Program } from "../engine/runtime/program";
import { printStepListEdit } from "../engine/trace/edit";
import { saveFailure } from "./saved-failure";
import { loadSavedRuns, replaceOlderRuns, saveRun } from "./student-suite/saved-runs";
import { chooseFailure } from "./student/failure/last-shown";

let mockProject: string;
jest.mock("../base/kit-root", () => ({
  ...jest.requireActual<object>("../base/kit-root"),
  projectRoot: () => mockProject,
}));
jest.mock("./say");

const SHRUNK = "2b/random-faults/1+g3.17v13";
const BARE = "2b/random-faults/1+g5.2v14.lasting0202000";
const CURRENT = "2b/random-faults/1+g3.17v15";
const steps = [{ kind: "check" as const, demand: "progress" as const, nodes: [0, 1, 2], apart: [] }];
const COUNTEREXAMPLE = `2b/random-faults/1+${printStepListEdit({ servers: 3, snapshotBytes: 0, steps })}`;

beforeEach(() => {
  mockProject = mkdtempSync(join(tmpdir(), "older-"));
  for (const token of [SHRUNK, CURRENT])
    saveFailure("starter", { verdict: "fail", shown: { token }, smaller: { token: COUNTEREXAMPLE } }, {} as Program);
});
afterEach(() => rmSync(mockProject, { recursive: true }));

test("a command takes the stored counterexample only of a run that this version can't repeat", () => {
  const chosen = [SHRUNK, BARE, CURRENT].map((token) => chooseFailure(token, "starter").token);
  expect(chosen).toEqual([COUNTEREXAMPLE, BARE, CURRENT]);
});

test("an older kept run gives way to its counterexample, or else to advice, which comes once", () => {
  jest.replaceProperty(process, "env", { ...process.env, RAFTLAB_SKIP_KEPT_RUNS: "0" });
  for (const token of [SHRUNK, BARE, CURRENT]) saveRun("starter", token);
  expect(replaceOlderRuns("starter")).toEqual([expect.stringContaining(`a5f4ff35c && make replay TOKEN=${BARE} `)]);
  expect(loadSavedRuns("starter", scenariosOf("2b"), "raft").map(tokenOf)).toEqual([COUNTEREXAMPLE, CURRENT]);
  expect(replaceOlderRuns("starter")).toEqual([]);
});
