/** A wrong program as real processes under `raftlab live torture`, and what its record says. */
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { builtPath } from "../../../../tester/base/outputs";
import { judgeRecord, resultOfRecord } from "../../../../tester/live/record/judged-record";
import { inScratchFolder } from "../../../../tester/base/platform/scratch-folder";
import { kitRoot } from "../../../../tester/base/kit-root";
import { MAX_RAFT_STATE } from "../../../../labs/shared/small-state";
import { rulesBrokenBy } from "../../../programs/also-broken";
import { writeProgram } from "../../../programs/build";
import type { Mutant } from "../../../programs/change";
import { namingOf, type Naming } from "../diagnosis/diagnosed";
import { explain } from "../../../../tester/explain/explain";

/** What came of one program. */
export interface Tortured {
  name: string;
  /** The replay in the simulator did the same, byte for byte. */
  isSameAgain: boolean;
  /** Where a law was broken: which, how long after the start, s, and whether the diagnosis names the planted rule. */
  caught?: { law: string; atS: number; named: string | undefined; naming: Naming };
}

/** Of persistence, elections and the k/v service: what a real cluster can show. */
export function canBeTortured({ lab, indistinguishable }: Mutant): boolean {
  return ["2a", "2c", "3a", "3b"].includes(lab) && indistinguishable === undefined;
}

/** A Raft of whichever lab runs as that of 2C, whose servers may crash. */
function labOptions({ lab }: Mutant): string[] {
  const snapshots = lab === "3b" ? ["--max-raft-state", String(MAX_RAFT_STATE)] : [];
  return ["--lab", lab.startsWith("2") ? "2c" : lab, ...snapshots];
}

/** What the command printed; nothing if it was ended by the signal. */
function raftlab(args: readonly string[], cwd: string, signal: AbortSignal): Promise<string | undefined> {
  const cli = join(kitRoot(), builtPath("cli.js"));
  // As with Ctrl-C, it ends its own processes then.
  const options = { cwd, signal, killSignal: "SIGINT" } as const;
  return new Promise((resolve) => {
    execFile(process.execPath, [cli, ...args], options, (_, stdout) => resolve(signal.aborted ? undefined : stdout));
  });
}

/** Tortures a program for some minutes, or until a law is broken. @returns `undefined` when it was given up */
export async function torture(mutant: Mutant, minutes: number, signal: AbortSignal): Promise<Tortured | undefined> {
  return inScratchFolder(async (folder) => {
    writeProgram(join(folder, "impl"), mutant);
    const data = join(folder, "data");
    const options = ["--impl", join(folder, "impl"), "--data", data, "--disk", "lossy", ...labOptions(mutant)];
    const said = await raftlab(["live", "torture", "--minutes", String(minutes), ...options], folder, signal);
    const file = `${data}.jsonl`;
    if (said === undefined) return undefined;
    if (!existsSync(file)) throw new Error(`${mutant.name} left no record: ${said}`);
    const tortured = { name: mutant.name, isSameAgain: said.includes("byte for byte") };
    const judged = judgeRecord(file);
    if (judged.breach === undefined) return tortured;
    const { shown, trace } = resultOfRecord(file, judged);
    const named = explain({ shown: shown!, trace }).diagnosis?.broken.map(({ rule }) => rule) ?? [];
    const [planted, ...also] = rulesBrokenBy(mutant);
    const naming = namingOf({ planted, also, named });
    const atS = Math.round(judged.virtualUs / 100_000) / 10;
    return { ...tortured, caught: { law: judged.breach.law, atS, named: named[0], naming } };
  });
}
