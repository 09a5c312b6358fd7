import { existsSync, lstatSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { isZip } from "../grade/intake/file-name";
import { projectRoot } from "../base/kit-root";
import { TOKEN_FILE } from "../report/command";
import { protocols } from "../protocols/protocols";
import { Edits } from "../engine/trace/edits";
import { TOKEN_FORM, parseToken, type RunName } from "../course/token";
import { MAX_SEED, parseSeed, parseSeeds, SEED_FORMS, type SeedChoice } from "../course/tiers";
import {
  DEFAULT_PROTOCOL,
  defaultLabs,
  findScenario,
  isLab,
  labs,
  protocolOfLab,
  scenariosOf,
  type Lab,
} from "../course/registry";
import { JOBS_DEFAULT_MAX } from "./shared-options";
import { typedText } from "../base/as-typed";
import { nearest, UsageError } from "../base/usage-error";

/** A scenario, as the registry has it. */
export type Scenario = ReturnType<typeof scenariosOf>[number];

/** More children than this would only be in each other's way. */
const JOBS_MAX = 64;

/** @throws UsageError */
export function checkLab(lab: string): void {
  if (!isLab(lab)) throw new UsageError(`There is no lab "${lab}". The labs are ${labs.join(", ")}.`);
}

/** The lab part of that name, or all parts of a lab: those of `2`, those of `vr`. @throws UsageError */
export function partsNamed(name: string): readonly Lab[] {
  const parts = labs.filter((each) => each === name || each.replace(/-?.$/, "") === name);
  if (parts.length === 0) checkLab(name);
  return parts;
}

/** The scenario of that name. */
export function scenarioNamed(lab: string, name: string): Scenario {
  checkLab(lab);
  const found = findScenario(lab, name);
  if (found !== undefined) return found;
  const near = nearest(
    name,
    scenariosOf(lab).map((scenario) => scenario.name),
  );
  const hint = near === undefined ? "It has no scenarios." : `Did you mean ${lab}/${near}?`;
  throw new UsageError(`Lab ${lab} has no scenario "${name}". ${hint}`);
}

function scenariosNamed(what: string): readonly Scenario[] {
  const [lab, name, ...rest] = what.split("/");
  if (rest.length > 0) {
    throw new UsageError(
      `"${what}" is neither a lab (2a) nor a scenario (2a/initial-election). To run a token, use raftlab replay.`,
    );
  }
  return name === undefined ? partsNamed(lab).flatMap((each) => scenariosOf(each)) : [scenarioNamed(lab, name)];
}

/**
 * What was asked for, each once, in the registry's order; all about the labs' own protocol if nothing was. One text may name
 * several, `"2a, 2B"`.
 */
export function chooseScenarios(names: readonly string[]): Scenario[] {
  const asked = names.flatMap((text) => text.toLowerCase().split(",")).map((name) => name.trim());
  const wanted = asked.filter((name) => name !== "");
  const chosen = new Set((wanted.length === 0 ? defaultLabs : wanted).flatMap((name) => scenariosNamed(name)));
  return labs.flatMap((lab) => scenariosOf(lab)).filter((scenario) => chosen.has(scenario));
}

/** Those whose name or title has `part` in it; upper and lower case are the same. */
export function filterScenarios(scenarios: readonly Scenario[], part: string): Scenario[] {
  const wanted = part.toLowerCase();
  const found = scenarios.filter(({ name, title }) =>
    [name, title.toLowerCase()].some((text) => text.includes(wanted)),
  );
  if (found.length > 0) return found;
  const words = scenarios.flatMap(({ name }) => name.split("-"));
  throw new UsageError(`No test has "${part}" in its name. Did you mean "${nearest(wanted, words)}"?`);
}

const TOKEN_BYTES_MOST = 16 * 1024 * 1024;

/** The token that stands in a file, where one is named in its place: a long one is kept so. */
function tokenIn(text: string): string {
  if (!text.endsWith(TOKEN_FILE)) return text;
  const file = [text, join(projectRoot(), text)].find((each) => existsSync(each));
  if (file === undefined) throw new UsageError(`There is no file ${text}.`);
  return typedText(file, TOKEN_BYTES_MOST).trim();
}

/** The run that a token names, or a file with a token in it. */
export function chooseRun(text: string): { run: RunName & { protocol: string }; scenario: Scenario } {
  const token = tokenIn(text);
  const run = parseToken(token);
  // `make replay` without TOKEN=.
  if (token === "") throw new UsageError("Which run? Add the token of a failure, such as TOKEN=2a/initial-election/7.");
  if (run === undefined) throw new UsageError(`"${token}" is not a replay token. A token has the form ${TOKEN_FORM}.`);
  checkEdits(run.edits);
  const scenario = scenarioNamed(run.lab, run.scenario);
  return { run: { ...run, protocol: chooseProtocol(run.protocol) ?? protocolOfLab(run.lab) }, scenario };
}

/** The name of a protocol that the tester knows, or none. @throws UsageError */
export function chooseProtocol(name: string | undefined): string | undefined {
  const names = protocols.map((each) => each.name);
  if (name === undefined || names.includes(name)) return name;
  throw new UsageError(`There is no protocol "${name}". The protocols are ${names.join(", ")}.`);
}

function checkEdits(edits: string): void {
  try {
    new Edits(edits);
  } catch (error) {
    throw new UsageError(`${(error as Error).message}.`);
  }
}

/** The protocol that a submission must speak for these scenarios: what was asked for, or that of their lab parts. */
export function protocolFor(scenarios: readonly Scenario[], asked?: string): string {
  return chooseProtocol(asked) ?? protocolOfParts(scenarios.map(({ lab }) => lab));
}

/** The protocol that these lab parts share: one submission speaks one. @throws UsageError */
export function protocolOfParts(parts: readonly string[]): string {
  const [protocol = DEFAULT_PROTOCOL, ...others] = new Set(parts.map(protocolOfLab));
  if (others.length === 0) return protocol;
  const names = [protocol, ...others].join(", ");
  throw new UsageError(`These lab parts use different protocols: ${names}. Run one protocol at a time.`);
}

/** The path of one submission, a folder or a zip. @throws UsageError */
export function checkSubmission(path: string): string {
  if (!existsSync(path)) throw new UsageError(`There is no ${path}. Name the folder of a submission, or a zip of it.`);
  if (lstatSync(path).isFile() && !isZip(path))
    throw new UsageError(
      `${path} is neither a folder nor a zip. Name the folder that has raft.ts in it, or a zip of it.`,
    );
  return path;
}

/** Seeds as asked for: one, or several; the `quick` tier by default. */
export function chooseSeeds(seed: string | undefined, seeds: string | undefined): SeedChoice {
  if (seed !== undefined && seeds !== undefined) throw new UsageError("Give either one seed or several, not both.");
  if (seed !== undefined) {
    const number = chooseSeed(seed);
    return { kind: "range", first: number, last: number };
  }
  const choice = parseSeeds(seeds ?? "quick");
  if (choice === undefined) throw new UsageError(`"${seeds}" doesn't name any seeds. Use ${SEED_FORMS}.`);
  return choice;
}

export function chooseSeed(text: string): number {
  const seed = parseSeed(text);
  if (seed === undefined) throw new UsageError(`"${text}" is not a seed. A seed is an integer from 0 to ${MAX_SEED}.`);
  return seed;
}

/** Children at a time. */
export function chooseJobs(text: string | undefined): number {
  if (text === undefined) return Math.min(availableParallelism(), JOBS_DEFAULT_MAX);
  const jobs = /^\d{1,3}$/.test(text) ? Number(text) : 0;
  if (jobs < 1 || jobs > JOBS_MAX)
    throw new UsageError(`"${text}" is not a number of jobs. Use an integer from 1 to ${JOBS_MAX}.`);
  return jobs;
}
