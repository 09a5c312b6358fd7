/**
 * Runs the same programs and tests in another checkout. That checkout may be an older version, since only its CLI is
 * used.
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { builtPath } from "../../../tester/base/outputs";
import { UsageError } from "../../../tester/base/usage-error";
import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import { raft } from "../../../tester/protocols/raft/raft";
import { EXIT } from "../../../tester/run/outcome";
import { formatSeeds } from "../../../tester/course/tiers";
import { sourcesOf } from "../../programs/bank";
import type { Changed } from "../../programs/change";
import { readMatrix } from "./comparison";
import type { Matrix } from "./matrix/matrix";
import { partsOfMutant, partsOfVariant, type Field, type Part } from "./matrix/part";
import type { BankSelection } from "./selection";
import { nameOfTest } from "./matrix/cell";

/** The part of a selection that exists in both checkouts. */
export interface Shared {
  selection: BankSelection;
  /** The programs' names. */
  names: readonly string[];
  tests: readonly string[];
}

export function testsIn(list: string): string[] {
  return [...list.matchAll(/^ *([a-z0-9-]+\/[a-z0-9-]+)/gm)].map(([, name]) => name);
}

/** Limits a selection to the given tests and to the programs for which `isThere` returns true. */
export function shareOf(
  selection: BankSelection,
  tests: readonly string[],
  isThere: (program: Changed) => boolean,
): Shared {
  const met = new Set<string>();
  const limited = (field: Field): Field => ({
    ...field,
    isIn: (scenario) => field.isIn(scenario) && tests.includes(nameOfTest(scenario)),
  });
  const field = limited(selection.field);
  const rightField = limited(selection.rightField);
  const isMet = (parts: readonly Part[]): boolean => {
    for (const { runs } of parts) for (const { lab, scenario } of runs) met.add(`${lab}/${scenario}`);
    return parts.length > 0;
  };
  const mutants = selection.mutants.filter((each) => isThere(each) && isMet(partsOfMutant(each, field)));
  const variants = selection.variants.filter((each) => isThere(each) && isMet(partsOfVariant(each, rightField)));
  const only = [selection.only, "what both checkouts have"].filter((limit) => limit !== undefined).join(", ");
  return {
    selection: { ...selection, field, rightField, mutants, variants, only },
    names: [...mutants, ...variants].map(({ name }) => name),
    tests: [...met],
  };
}

/** Returns the arguments for the other checkout's `raftlab mutants`. `lab` also limits the runs of correct programs. */
function argumentsFor({ selection, names, tests }: Shared, lab: string | undefined): string[] {
  const { seeds, field, until, without, jobs, protocol } = selection;
  return [
    ...names,
    "--scenario",
    tests.join(","),
    "--seeds",
    formatSeeds(seeds),
    "--base",
    String(field.base),
    "--until",
    until,
    "--jobs",
    String(jobs),
    ...(without === undefined ? [] : ["--without", without]),
    ...(lab === undefined ? [] : ["--lab", lab]),
    ...protocolOption(protocol),
  ];
}

/** Returns the `--protocol` option. It is omitted for Raft, so that older checkouts without this option still work. */
function protocolOption(protocol: string): string[] {
  return protocol === raft.name ? [] : ["--protocol", protocol];
}

function fileSetKey(files: readonly string[]): string {
  return JSON.stringify([...files].sort());
}

export class OtherCheckout {
  private readonly cli: string;

  constructor(private readonly folder: string) {
    this.cli = resolve(folder, builtPath("cli.js"));
    if (!existsSync(this.cli)) throw new UsageError(`${folder} has no built kit. Run "make build" there first.`);
  }

  /**
   * Limits a selection to what the other checkout also has: tests with the same name and programs with the same text.
   */
  async share(selection: BankSelection): Promise<Shared> {
    const texts = await this.programs(selection.protocol);
    const isThere = (program: Changed): boolean =>
      texts.get(program.name) === fileSetKey(Object.values(sourcesOf(program)));
    return shareOf(selection, testsIn(this.ask("list")), isThere);
  }

  /** Runs the shared selection in the other checkout. Returns `undefined` after an interrupt. */
  measure(shared: Shared, lab: string | undefined, signal: AbortSignal): Promise<Matrix | undefined> {
    return inScratchFolder(async (folder) => {
      const json = join(folder, "matrix.json");
      const args = [this.cli, "mutants", ...argumentsFor(shared, lab), "--json", json];
      const child = spawn(process.execPath, args, { cwd: this.folder, stdio: ["ignore", "ignore", "inherit"] });
      signal.addEventListener("abort", () => child.kill("SIGINT"));
      const [code] = (await once(child, "exit")) as [number | null];
      if (signal.aborted || code === EXIT.unknown) return undefined;
      if (!existsSync(json)) throw new Error(`${this.folder}: "raftlab mutants" ended with exit code ${code}`);
      return readMatrix(json);
    });
  }

  private programs(protocol: string): Promise<Map<string, string>> {
    return inScratchFolder((folder) => {
      this.ask("mutants", "--write", folder, ...protocolOption(protocol));
      const filesOf = (name: string): string[] =>
        readdirSync(join(folder, name)).map((file) => readFileSync(join(folder, name, file), "utf8"));
      return new Map(readdirSync(folder).map((name) => [name, fileSetKey(filesOf(name))]));
    });
  }

  private ask(...args: string[]): string {
    return execFileSync(process.execPath, [this.cli, ...args], { cwd: this.folder, encoding: "utf8" });
  }
}
