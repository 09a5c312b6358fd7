/**
 * Parses and checks the command-line arguments that select runs: seeds, protocols, and tokens (the text that replays a
 * run, such as `2a/initial-election/7`).
 */
import { existsSync, lstatSync } from "node:fs";
import { join } from "node:path";
import { isReadableArchive } from "../submission/file-name";
import { projectRoot } from "../base/kit-root";
import { readUserText } from "../base/user-path";
import { UsageError } from "../base/usage-error";
import { TOKEN_FILE_SUFFIX } from "../report/run-commands";
import { protocols } from "../protocols/protocols";
import { defaultLabs, labPart, labsAbout, protocolOfLab } from "../course/registry";
import { MAX_SEED, parseSeed, parseSeeds, SEED_FORMS, type SeedChoice } from "../course/tiers";
import { parseToken, TOKEN_FORM, tokenOf } from "../course/token";
import type { ListedScenario } from "../course/choose-tests";
import type { RunName } from "../course/run-name";
import { findTestByName } from "./own/own-files";
import { findStepList, parseEdits, SERVERS_MAX } from "../engine/trace/edit";
import { checkEdits } from "../extra-runs/audits/stories/library";
import { whyUnrepeatable } from "../extra-runs/versions";

const TOKEN_BYTES_MAX = 16 * 1024 * 1024;

/** Returns `text`, or the token in the file that it names. Long tokens are stored in files, and may be wrapped. */
function readToken(text: string): string {
  if (!text.endsWith(TOKEN_FILE_SUFFIX)) return text;
  const file = [text, join(projectRoot(), text)].find((each) => existsSync(each));
  if (file === undefined) throw new UsageError(`There is no file ${text}.`);
  return readUserText(file, TOKEN_BYTES_MAX).replace(/\s/g, "");
}

export interface ChosenRun {
  run: RunName & { protocol: string };
  scenario: ListedScenario;
}

/** Returns the run that a token or a token file names. */
export function chooseRun(text: string): ChosenRun {
  const token = readToken(text);
  const run = parseToken(token);
  if (token === "") throw new UsageError("Which run? Add the token of a failure, such as 2a/initial-election/7.");
  if (run === undefined) throw new UsageError(`"${token}" is not a replay token. A token has the form ${TOKEN_FORM}.`);
  checkTypedEdits(run.edits);
  const scenario = findTestByName(run.lab, run.scenario);
  // A counterexample's token holds a list of steps, which includes its own number of servers.
  if ((findStepList(run.edits)?.servers ?? 0) > Math.max(SERVERS_MAX, scenario.servers))
    throw new UsageError("This counterexample has more servers than its test allows.");
  return { run: { ...run, protocol: chooseProtocol(run.protocol) ?? protocolOfLab(run.lab) }, scenario };
}

/** Like {@link chooseRun}, for a command that has nothing to show unless this version can repeat the run. */
export function chooseRepeatableRun(text: string): ChosenRun {
  const chosen = chooseRun(text);
  const why = whyUnrepeatable(chosen.run.scenario, parseEdits(chosen.run.edits), tokenOf(chosen.run));
  if (why !== undefined) throw new UsageError(why);
  return chosen;
}

export function chooseProtocol(name: string | undefined): string | undefined {
  const names = protocols.map((each) => each.name);
  if (name === undefined || names.includes(name)) return name;
  throw new UsageError(`There is no protocol "${name}". The protocols are ${names.join(", ")}.`);
}

function checkTypedEdits(edits: string): void {
  try {
    checkEdits(edits);
  } catch (error) {
    throw new UsageError(`${(error as Error).message}.`);
  }
}

/**
 * Returns the lab parts for a submission of this protocol. A protocol without its own lab parts gets the default ones.
 */
export function labsFor(protocol: string | undefined): readonly string[] {
  const protocolLabs = protocol === undefined ? [] : labsAbout(protocol);
  return protocolLabs.some((lab) => labPart(lab).role === "raft") ? protocolLabs : defaultLabs();
}

export function checkSubmission(path: string): string {
  if (!existsSync(path)) throw new UsageError(`${path} doesn't exist. Name the folder or zip of a submission.`);
  if (lstatSync(path).isFile() && !isReadableArchive(path))
    throw new UsageError(
      `${path} is neither a folder nor a zip. Name the folder that contains your code, or a zip of it.`,
    );
  return path;
}

/** Parses `--seed` and `--seeds`. The default is the `quick` tier. */
export function chooseSeeds(seed: string | undefined, seeds: string | undefined): SeedChoice {
  if (seed !== undefined && seeds !== undefined)
    throw new UsageError("Use either --seed or --seeds (SEED or SEEDS), not both.");
  if (seed !== undefined) {
    const number = chooseSeed(seed);
    return { kind: "range", first: number, last: number };
  }
  const choice = parseSeeds(seeds ?? "quick");
  if (choice === undefined) throw new UsageError(`"${seeds}" is not a valid choice of seeds. Use ${SEED_FORMS}.`);
  return choice;
}

export function chooseSeed(text: string): number {
  const seed = parseSeed(text);
  if (seed === undefined) throw new UsageError(`"${text}" is not a seed. A seed is an integer from 0 to ${MAX_SEED}.`);
  return seed;
}

/** Parses an integer from `low` to `high`, inclusive. @throws UsageError */
export function parseIntegerInRange(text: string, low: number, high: number, what: string): number {
  const value = /^-?\d{1,9}$/.test(text) ? Number(text) : NaN;
  if (value >= low && value <= high) return value;
  throw new UsageError(`"${text}" is not ${what}. Use an integer from ${low} to ${high}.`);
}
