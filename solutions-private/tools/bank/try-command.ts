/** Runs one of the students' commands on a series of mutants and shows its output. */
import { join } from "node:path";
import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import { tokenOf } from "../../../tester/course/token";
import { EXIT } from "../../../tester/run/outcome";
import { allMutants } from "../../programs/bank";
import { writeProgram } from "../../programs/build";
import type { Mutant } from "../../programs/change";
import { raftlab, say } from "../commands";
import { shuffled } from "../trust/order";
import { frozenKit } from "./frozen-kit";
import { isOwed } from "./matrix/matrix";
import { partsOfMutant, type Field } from "./matrix/part";
import { playParts } from "./matrix/play-parts";

const GRADE_TIER: Field = { seeds: { kind: "tier", tier: "grade" }, base: 1, isIn: () => true };

async function failingToken(mutant: Mutant): Promise<string> {
  const settings = { until: "first", kit: frozenKit(), signal: new AbortController().signal } as const;
  const first = (await playParts(mutant, partsOfMutant(mutant, GRADE_TIER), settings))?.first;
  if (first === undefined) throw new Error(`the grade tier doesn't catch ${mutant.name}`);
  return tokenOf({ lab: first.lab, scenario: first.scenario, seed: first.seed, edits: first.edits ?? "" });
}

interface Trial {
  /** The lab parts in which the command can expose bugs. */
  labs: RegExp;
  words(mutant: Mutant, folder: string): string[] | Promise<string[]>;
}

const TRIALS = {
  shrink: { labs: /./, words: async (mutant) => ["shrink", await failingToken(mutant)] },
  explore: { labs: /^2[ab]/, words: ({ lab }) => ["explore", lab, "--within", "80"] },
  search: { labs: /./, words: ({ lab }) => ["search", lab, "--minutes", "1"] },
  live: {
    labs: /^(2a|2c|3a)/,
    words: ({ lab }, folder) => {
      // Run every Raft mutant as Lab 2C, even one from Lab 2A, so that the command may crash servers.
      const options = ["--lab", lab === "3a" ? lab : "2c", "--disk", "lossy", "--data", join(folder, "data")];
      return ["live", "torture", "--minutes", "1", ...options];
    },
  },
} satisfies Record<string, Trial>;

export type TrialName = keyof typeof TRIALS;
export const TRIAL_NAMES = Object.keys(TRIALS);

/** Runs the command on a fixed sample of `count` mutants. */
export async function tryCommand(name: TrialName, count: number): Promise<number> {
  const trial: Trial = TRIALS[name];
  const fitting = allMutants.filter((mutant) => isOwed(mutant) && trial.labs.test(mutant.lab));
  for (const mutant of shuffled(fitting, (each) => each.name).slice(0, count)) {
    say("", `${mutant.name}: ${mutant.sin}`, "");
    const code = await inScratchFolder(async (folder) => {
      writeProgram(join(folder, "impl"), mutant);
      return raftlab(...(await trial.words(mutant, folder)), "--impl", join(folder, "impl"));
    });
    if (code === EXIT.testerError) return code;
  }
  return EXIT.pass;
}
