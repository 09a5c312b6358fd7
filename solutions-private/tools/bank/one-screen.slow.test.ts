/** Tests that a failing lab part's output fits on one screen, even if the program's folder has a long path. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import { raftlab } from "../../../tester/cli/command.fixture";
import { sampleOf } from "../../../tester/dev/sample.fixture";
import { bankOf, sourcesOf } from "../../programs/bank";
import type { Mutant } from "../../programs/change";

const COLUMNS = 80;
/** The screen has 24 rows, and make prints the last one. */
const ROWS_MAX = 23;
const LONG_PATH = "Documents/university/distributed-systems-fall-term/labs/my-second-attempt";

/** The first mutant of each lab part. */
const MUTANTS = ["raft", "vr", "px"]
  .flatMap((protocol) => bankOf(protocol).mutants)
  .filter(({ indistinguishable }) => indistinguishable === undefined)
  .filter(({ lab }, i, all) => all.findIndex((each) => each.lab === lab) === i);

function printedFor(mutant: Mutant): Promise<string> {
  return inScratchFolder(async (folder) => {
    const impl = join(folder, LONG_PATH);
    for (const [file, text] of Object.entries(sourcesOf(mutant))) {
      mkdirSync(dirname(join(impl, file)), { recursive: true });
      writeFileSync(join(impl, file), text);
    }
    const { stdout, stderr } = await raftlab(["test", mutant.lab, "--first", "--no-shrink", "--impl", impl]);
    return stdout + stderr;
  });
}

test.each(sampleOf(MUTANTS, MUTANTS.length))(
  "the failure of $name in Lab $lab fits on one screen",
  async (mutant) => {
    const printed = await printedFor(mutant);
    const lines = printed.trimEnd().split("\n");
    const rows = lines.reduce((sum, each) => sum + Math.max(1, Math.ceil(each.length / COLUMNS)), 0);
    expect(printed.match(/^FAILED/gm)).toHaveLength(1);
    expect(printed.match(/npx raftlab replay/g)).toHaveLength(1);
    expect(printed).toMatch(/Broken law: .*\n +\S/);
    expect(lines.at(-1)).toMatch(/^Replay: /);
    expect(lines.at(-2)).toMatch(/^Lab \S+: (an extra run failed, )?\d+ (of 100 points|tests? passed)/);
    expect(rows).toBeLessThanOrEqual(ROWS_MAX);
  },
  300_000,
);
