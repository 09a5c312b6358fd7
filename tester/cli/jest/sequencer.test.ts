import type { AggregatedResult, Test } from "@jest/test-result";
import type { TestSequencerOptions } from "@jest/test-sequencer";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import LabSequencer from "./sequencer";

const OPTIONS = {} as TestSequencerOptions;

/** Returns one suite for each of these projects, which share an id. */
function suitesOf(projects: readonly string[], cacheDirectory: string): Test[] {
  return projects.map((name) => {
    const config = { id: "shared", cache: true, cacheDirectory, haste: {}, displayName: { name } };
    return { path: `/${name}.test.ts`, context: { config, hasteFS: { getSize: () => 1 } } } as unknown as Test;
  });
}

test("--onlyFailures finds the failures of every project, although they share one file of results", () =>
  inScratchFolder(async (folder) => {
    const projects = ["fast", "e2e", "slow"];
    const first = new LabSequencer(OPTIONS);
    const suites = await first.sort(suitesOf(projects, folder));
    const testResults = suites.map(({ path }) => ({
      testFilePath: path,
      numFailingTests: path === "/e2e.test.ts" ? 0 : 1,
      perfStats: { runtime: 1 },
    }));
    first.cacheResults(suites, { testResults } as AggregatedResult);
    const failed = await new LabSequencer(OPTIONS).allFailedTests(suitesOf(projects, folder));
    expect(failed.map(({ path }) => path).sort()).toEqual(["/fast.test.ts", "/slow.test.ts"]);
  }));
