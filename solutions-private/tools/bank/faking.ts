/** `raftlab mutants --fakes`: measures how many points the fakes earn. */
import { chooseSeed } from "../../../tester/cli/choose";
import { chooseScenarios } from "../../../tester/course/choose-tests";
import { chooseJobs } from "../../../tester/run/jobs";
import type { MutantsOptions } from "../../../tester/cli/instructor/mutants";
import { writeJson } from "../../../tester/cli/output";
import { findNearestName, UsageError } from "../../../tester/base/usage-error";
import { EXIT } from "../../../tester/run/outcome";
import { kitIdentity } from "../../../tester/run/kit-identity";
import { formatSeeds } from "../../../tester/course/tiers";
import type { Scenario } from "../../../tester/course/scenario";
import { fakes } from "../../programs/fakes/fakes";
import { electiveFakes } from "../../programs/bank";
import type { Row } from "./matrix/campaign";
import type { Fake } from "../../programs/change";
import { BEYOND_MAX, earnedBy, FOR_POINTS, type Earned } from "./earned";
import { seedsIn } from "./selection";
import { playAll } from "./matrix/measurement";
import { partsOfLabs, type Field } from "./matrix/part";
import type { Played } from "./matrix/runner";
import { aligned } from "./matrix/table";

/** The file that `--json` writes. */
export interface FakedReport {
  format: "raftlab/fakes/1";
  /** A prefix of the kit's hash. */
  kit: string;
  seeds: { choice: string; base: number };
  beyondMax: number;
  fakes: { name: string; does: string; earned: Earned[]; runs: number; cpuMs: number }[];
}

type Faked = FakedReport["fakes"][number];

export async function faking(names: readonly string[], options: MutantsOptions, signal: AbortSignal): Promise<number> {
  const seeds = seedsIn(options);
  const base = chooseSeed(options.base);
  const { lab, scenario } = options;
  const columns = scenario === undefined ? undefined : chooseScenarios(scenario.split(","));
  const isIn = (each: Scenario): boolean =>
    (columns === undefined || columns.includes(each)) && (lab === undefined || each.lab === lab);
  const field: Field = { seeds, base, isIn };
  const rows = chooseFakes(names, options).map((changed): Row<Fake> => ({
    changed,
    parts: partsOfLabs(changed.labs, field),
    isInOrder: true,
  }));
  const settings = { ...FOR_POINTS, jobs: chooseJobs(options.jobs), seeds, field };
  const played = await playAll(rows, settings, { isFresh: options.fresh ?? false, signal });
  if (played === undefined) return EXIT.unknown;
  const faked = rows.map(({ changed }, i) => fakedBy(changed, played[i]));
  process.stdout.write(`${fakesText(faked)}\n`);
  const report: FakedReport = {
    format: "raftlab/fakes/1",
    kit: kitIdentity().hash.slice(0, 12),
    seeds: { choice: formatSeeds(seeds), base },
    beyondMax: BEYOND_MAX,
    fakes: faked,
  };
  if (options.json !== undefined) writeJson(options.json, report);
  return exitCodeOf(faked, played);
}

/** Returns the exit code. An internal error of the kit takes precedence over a fake that earns too many points. */
function exitCodeOf(faked: FakedReport["fakes"], played: readonly Played[]): number {
  const faults = played.flatMap(({ cells }) => cells.flatMap(({ fault }) => fault ?? []));
  for (const fault of faults) process.stderr.write(`tester: internal error in raftlab: ${fault}\n`);
  if (faults.length > 0) return EXIT.testerError;
  return faked.some(earnsTooMuch) ? EXIT.fail : EXIT.pass;
}

/** Returns the named fakes, or all of them if there are no names. */
export function chooseFakes(names: readonly string[], { elective, lab }: MutantsOptions): readonly Fake[] {
  const both = [...fakes, ...electiveFakes];
  const all = both.map(({ name }) => name);
  for (const name of names) {
    if (!all.includes(name))
      throw new UsageError(`There is no fake "${name}"; did you mean ${findNearestName(name, all)}?`);
  }
  if (names.length > 0) return both.filter(({ name }) => names.includes(name));
  return elective || electiveFakes.some(({ labs }) => labs.includes(lab ?? "")) ? electiveFakes : fakes;
}

function fakedBy(fake: Fake, played: Played): Faked {
  const { name, does } = fake;
  return { name, does, earned: earnedBy(fake, played), runs: played.runs, cpuMs: played.cpuMs };
}

function earnsTooMuch({ earned }: Faked): boolean {
  return earned.some(({ beyond }) => beyond > BEYOND_MAX);
}

function fakesText(faked: FakedReport["fakes"]): string {
  const labs = [...new Set(faked.flatMap(({ earned }) => earned.map(({ lab }) => lab)))].sort();
  const head = ["fake", ...labs];
  const rows = faked.map(({ name, earned }) => {
    const of = new Map(earned.map((each) => [each.lab, `${each.points}/${each.beyond}`]));
    return [name, ...labs.map((lab) => of.get(lab) ?? "")];
  });
  const passed = faked.flatMap(({ name, earned }) =>
    earned
      .filter(({ points }) => points > 0)
      .map(({ lab, passed: tests }) => {
        const words = tests.map(
          (test) => `${test.name.slice(lab.length + 1)} ${test.points}${test.right === undefined ? "" : " (deserved)"}`,
        );
        return `  ${name}, ${lab}: ${words.join(", ")}`;
      }),
  );
  return [
    `Points earned / undeserved points (at most ${BEYOND_MAX} allowed), out of 100 per lab part:`,
    ...aligned([head, ...rows]),
    ...(passed.length > 0 ? ["", "Tests passed:", ...passed] : []),
  ].join("\n");
}
