/** What the diagnosis says of a few mutants in a few styles, and of programs in a folder. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { raftlab } from "../../../../tester/cli/command.fixture";
import type { StylesReport } from "./diagnosed-styles";

jest.setTimeout(300_000);

const folder = mkdtempSync(join(tmpdir(), "styles-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** One of each kind: other things on the disk, other messages, another structure. */
const STYLES = ["plain", "base64", "as-in-go", "no-classes"];

test("the diagnosis names the planted rule in the reference's style, and no rule of a right program", async () => {
  const file = join(folder, "styles.json");
  const few = ["--styles", STYLES.join(), "--sample", "3", "--listen", "12"];
  const { stdout } = await raftlab(["mutants", "--diagnose", ...few, "--json", file]);
  const { styles, cells } = JSON.parse(readFileSync(file, "utf8")) as StylesReport;
  expect(styles.map(({ style }) => style)).toEqual(STYLES);
  expect(cells).toHaveLength(3 * STYLES.length);
  // The third ends in an exception, which speaks for itself.
  expect(styles[0]).toMatchObject({ right: 2, wrong: 0, runs: 3, alarms: 0 });
  expect(stdout).toContain("\nplain ");
});

test("the reference passes in every style", async () => {
  const scenarios = "2a/random-faults,2b/random-faults,2c/random-faults,2d/random-faults";
  const { stdout } = await raftlab(["mutants", "--styles", "--scenario", scenarios, "--seeds", "1"]);
  expect(stdout).toMatch(/ right programs: 0 false alarms in \d+ runs\./);
});

test("programs in a folder are run in their labs, and their failures diagnosed", async () => {
  await raftlab(["mutants", "reference", "two-votes-a-term", "--write", folder]);
  writeFileSync(join(folder, "labs.txt"), "reference 2a 2b\ntwo-votes-a-term 2a\n");
  const { stdout } = await raftlab(["mutants", "--diagnose-folder", folder, "--scenario", "2a", "--seeds", "3"]);
  expect(stdout).toMatch(/^reference, 2a: \d+ runs pass$/m);
  expect(stdout).toMatch(
    /^two-votes-a-term, 2a: 2a\/[a-z-]+\/\d+ fails \([a-z-]+\)\n.*\n {2}broken one-vote-a-term: S\d/m,
  );
  expect(stdout).not.toContain("2b");
});
