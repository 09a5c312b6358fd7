/** Measures the rate of false verdicts, with many walks and situations on correct programs. */
import { KitError } from "../../../tester/base/fault";
import { sha256 } from "../../../tester/base/platform/sha256";
import { sumBy } from "../../../tester/base/sum";
import { labPart } from "../../../tester/course/registry";
import type { RunName } from "../../../tester/course/run-name";
import { tokenOf } from "../../../tester/course/token";
import type { Program } from "../../../tester/engine/runtime/program";
import { parseEdits } from "../../../tester/engine/trace/edit";
import type { RunRequest } from "../../../tester/run/child/child-messages";
import { collectWarnings } from "../../../tester/run/outcome";
import { buildProgram } from "../../programs/build";
import type { WarmChild } from "../bank/warm-child";
import type { Origin, WalksEvidence, WalksSample } from "./evidence";
import { casesOf, type CorrectPart } from "./samples";
import type { Sample } from "./schedule";

/** So many hexadecimal digits are a safe integer. */
const SEED_DIGITS = 13;

/** Counts the walks and the situations among these runs, which are given by their edits. */
function countWalks(runs: Iterable<string>): Pick<WalksSample, "walks" | "situations"> {
  const all = [...runs].map((edits) => parseEdits(edits).at(-1)).filter((edit) => edit?.kind === "walk");
  const situations = all.filter(({ situation }) => situation !== undefined).length;
  return { walks: all.length - situations, situations };
}

/** Like the grader, repeats a request with fresh realms if shared ones give no reply. */
async function endingOf(program: Program, request: RunRequest, child: WarmChild, begun: Set<string>) {
  const note = (edits: string): void => void begun.add(edits);
  const shared = await child.run(program, { ...request, isShared: true }, note);
  return shared.kind === "reply" ? shared : child.run(program, request, note);
}

/** Plays one seed of a test with a grade's extra runs. A failure of the test's own run counts as a charge too. */
async function walkSeed(part: CorrectPart, program: Program, run: RunName, child: WarmChild): Promise<WalksSample> {
  const begun = new Set<string>();
  const followUpPlan = { audits: "all", walks: "grade" } as const;
  const ending = await endingOf(program, { ...run, followUpPlan, trace: "never" }, child, begun);
  const played = countWalks(begun);
  if (ending.kind !== "reply") {
    const token = tokenOf({ ...run, protocol: program.protocol, edits: ending.followUp?.edits ?? "" });
    const cases = casesOf(part, [{ token }]);
    if (ending.kind === "cpu" || ending.kind === "memory")
      return { ...played, audits: 0, charges: cases, warnings: [] };
    throw new KitError(`${cases[0]}: ${JSON.stringify(ending)}`);
  }
  const { outcome } = ending.reply;
  return {
    ...played,
    audits: (outcome.followUps ?? 0) - played.walks - played.situations,
    charges: casesOf(part, outcome.verdict === "pass" ? [] : [outcome]),
    warnings: casesOf(part, collectWarnings([outcome])),
  };
}

function sumOfWalks(samples: readonly WalksSample[]): WalksSample {
  return {
    walks: sumBy(samples, ({ walks }) => walks),
    situations: sumBy(samples, ({ situations }) => situations),
    audits: sumBy(samples, ({ audits }) => audits),
    charges: samples.flatMap(({ charges }) => charges),
    warnings: samples.flatMap(({ warnings }) => warnings),
  };
}

/** Walks one seed of each test. The salt decides the seeds. */
export async function sampleWalks(part: CorrectPart, salt: string, child: WarmChild): Promise<WalksSample> {
  const program = await buildProgram(part, labPart(part.lab).role);
  const samples: WalksSample[] = [];
  for (const { lab, name } of part.tests) {
    const seed = Number.parseInt(sha256([salt, name]).slice(0, SEED_DIGITS), 16);
    samples.push(await walkSeed(part, program, { lab, scenario: name, seed, edits: "" }, child));
  }
  return sumOfWalks(samples);
}

export function walkFiguresOf(samples: readonly Sample[]): Omit<WalksEvidence, keyof Origin> {
  const own = samples.filter(({ walked }) => walked !== undefined);
  return {
    programs: new Set(own.map(({ program }) => program)).size,
    labs: [...new Set(own.map(({ lab }) => lab!))].sort(),
    ...sumOfWalks(own.map(({ walked }) => walked!)),
  };
}
