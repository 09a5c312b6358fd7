import { readFileSync } from "node:fs";
import { join } from "node:path";
import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import { raftlab } from "../../../tester/cli/command.fixture";
import { REFERENCE } from "../../programs/bank";
import { allStyles } from "../../programs/styles/styles";
import { expectItsRule, findingsIn } from "./bank-programs.fixture";
import { sampled } from "../../../tester/dev/sample.fixture";

sampled(test, 4).each([
  ["two-votes-a-term", "2a"],
  ["own-vote-not-saved", "2c/own-vote-outlives-crash"],
  ["half-elects", "2a/four-servers"],
  ["up-to-date-by-either", "2b/longer-but-older-log"],
])("the diagnosis names the rule of %s", expectItsRule);

test("the detectors find nothing in the reference's runs", async () => {
  expect(await findingsIn(REFERENCE, 6)).toEqual([]);
});

function jsonOf(...args: string[]): Promise<unknown> {
  return inScratchFolder(async (folder) => {
    const file = join(folder, "said.json");
    const few = ["--scenario", "2a/duelling-candidates", "--seeds", "1", "--listen", "1"];
    await raftlab(["mutants", "two-votes-a-term", ...args, "--diagnose", ...few, "--json", file]);
    return JSON.parse(readFileSync(file, "utf8")) as unknown;
  });
}

const ROW = {
  planted: "one-vote-a-term",
  also: expect.any(Array),
  law: expect.any(String),
  token: "2a/duelling-candidates/1",
  events: expect.any(Number),
  words: expect.any(Number),
  named: expect.arrayContaining(["one-vote-a-term"]),
  what: expect.stringMatching(/^S\d/),
  hidden: expect.any(Array),
};

test("--diagnose --json has the fields of version 0.3", async () => {
  expect(await jsonOf()).toMatchObject({
    rows: [{ name: "two-votes-a-term", ...ROW }],
    frozen: [],
    silence: { runs: 0, alarms: [] },
  });
});

test("with --styles it writes raftlab/styles/1", async () => {
  const { name } = allStyles[0];
  expect(await jsonOf("--styles", name, "--sample", "1")).toMatchObject({
    format: "raftlab/styles/1",
    seeds: { choice: "1", base: 1 },
    styles: [
      { style: name, right: 1, silent: 0, wrong: 0, hints: { right: 0, wrong: 0 }, uncaught: 0, runs: 1, alarms: 0 },
    ],
    cells: [{ name: `two-votes-a-term@${name}`, ...ROW }],
    alarms: [],
  });
});
