import { rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { sha256 } from "../../base/platform/sha256";
import { writeWholeFile } from "../../base/whole-file";
import { scenariosOf } from "../../course/registry";
import { tokenOf } from "../../course/token";
import { failuresFolder } from "../saved-failure";
import { forgetRuns, saveRun, savedRunsFileOf, loadSavedRuns } from "./saved-runs";

const IMPL = `kept-tokens-${process.pid}`;
const LIST = "2a/re-election/1+y3.0.1_x0";

const kept = (tests = scenariosOf("2a")): string[] => loadSavedRuns(IMPL, tests, "raft").map(tokenOf);

beforeAll(() => void delete process.env.RAFTLAB_SKIP_KEPT_RUNS);
afterEach(() => rmSync(savedRunsFileOf(IMPL)));

test("the newest replays are kept once each, and they never displace a counterexample", () => {
  saveRun(IMPL, LIST);
  for (const seed of [1, 2, 3, 4, 5, 6, 7, 8, 9, 5]) saveRun(IMPL, `2a/re-election/${seed}`);
  expect(kept()).toEqual([LIST, ...[5, 9, 8, 7, 6, 4, 3, 2].map((seed) => `2a/re-election/${seed}`)]);
});

test("a run is played only with its own test and protocol, or with the whole lab part if it has no test", () => {
  for (const token of [LIST, "2a/explored-3/1", "2b/basic-agreement/1", "vr:2a/re-election/1"]) saveRun(IMPL, token);
  expect(kept()).toEqual([LIST, "2a/explored-3/1"]);
  expect(kept(scenariosOf("2a").filter(({ name }) => name !== "re-election"))).toEqual([]);
});

test("damaged tokens and those of missing tests are ignored", () => {
  saveRun(IMPL, LIST);
  writeFileSync(savedRunsFileOf(IMPL), ["\0{", "2a/gone/1", "9z/gone/1", LIST.slice(0, -3), LIST].join("\n"));
  expect(kept()).toEqual([LIST]);
});

test("the runs that 0.8 kept are played until they are forgotten", () => {
  const file = join(failuresFolder(), `${sha256([resolve(IMPL)]).slice(0, 16)}.kept`);
  writeWholeFile(file, LIST);
  expect(kept()).toEqual([LIST]);
  forgetRuns(IMPL, loadSavedRuns(IMPL, scenariosOf("2a"), "raft"));
  expect(kept()).toEqual([]);
  rmSync(file);
});
