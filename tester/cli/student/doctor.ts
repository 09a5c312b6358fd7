/** `raftlab doctor`: prints machine details for a bug report, and runs a known program in each sandbox. */
import { availableParallelism, release, tmpdir, totalmem } from "node:os";
import pLimit from "p-limit";
import { runControl } from "../../grade/execute/control";
import { kitRoot } from "../../base/kit-root";
import { line, shown, shownLine } from "../../base/text/shown";
import { system, type System } from "../../base/platform/system";
import { EXIT } from "../../run/outcome";
import { kitIdentity } from "../../run/kit-identity";
import { limitsOf } from "../../run/limits";
import { abilities, missingGuarantees } from "../../run/sandbox/node-abilities";
import { findStrictSandbox } from "../../run/sandbox/self-test";
import { parseMemory } from "../../run/sandbox/choose-confinement";
import type { Confinement, Sandbox } from "../../run/sandbox/sandbox";
import { loadLanguages } from "../../submission/languages";
import { describeVersionMismatch } from "../../submission/course-version";
import type { Language } from "../../submission/language";
import { interruptSignal } from "../interrupt";
import { say } from "../say";

const LIMITS: Readonly<Record<System["usageFrom"], string>> = {
  proc: "CPU time and memory, from /proc",
  ps: "CPU time and memory, from ps",
  nobody: "wall-clock time and heap size",
};

const LABEL_WIDTH = 10;

function printRow(label: string, text: string): void {
  say(line`${shownLine(label.padEnd(LABEL_WIDTH))}${shown(text)}`);
}

function printMachine(): void {
  const { version, hash } = kitIdentity();
  const memoryGb = Math.round(totalmem() / 2 ** 30);
  printRow("raftlab", `${version}, kit ${hash.slice(0, 12)}, in ${kitRoot()}`);
  printRow("Node", `${process.versions.node}, V8 ${process.versions.v8}`);
  printRow("", process.execPath);
  printRow("System", `${system.name} ${release()}, ${process.arch}, ${availableParallelism()} cores, ${memoryGb} GB`);
  printRow("Limits", LIMITS[system.usageFrom]);
  const nodeAbilities = abilities();
  const slower = nodeAbilities.drainsMicrotasks
    ? []
    : ["This Node version lacks process._tickCallback, so runs take about 10% longer."];
  const lacking = [...missingGuarantees(nodeAbilities), ...slower];
  for (const sentence of lacking.length > 0 ? lacking : ["This Node version has everything that raftlab needs."])
    printRow("", sentence);
}

/** The result of one check, and the rows that report it. */
interface Checked {
  isHealthy: boolean;
  label: string;
  rows: readonly string[];
}

/** Runs the control program, which is known to pass, in a sandbox. */
async function checkSandbox(confinement: Confinement, signal: AbortSignal): Promise<Checked> {
  const beganAtMs = performance.now();
  const failure = await runControl({ confinement, signal, staging: tmpdir() });
  const seconds = ((performance.now() - beganAtMs) / 1_000).toFixed(1);
  const row = failure === undefined ? `passed, in ${seconds} s` : `FAILED: the control program ${failure}`;
  return { isHealthy: failure === undefined, label: confinement.sandbox.kind, rows: [row] };
}

/** Checks an optional language. It is unhealthy only if it is installed and its control program fails. */
async function checkLanguage(language: Language, confinement: Confinement, signal: AbortSignal): Promise<Checked> {
  const label = language.name;
  const version = await language.version().catch((error: Error) => error);
  if (typeof version !== "string")
    return { isHealthy: true, label, rows: [version.message, `Only submissions in ${label} are affected.`] };
  const failure = await runControl({ confinement, signal, staging: tmpdir(), language });
  const row = failure === undefined ? `passed, with ${version}` : `FAILED: the control program ${failure}`;
  const rows = [row, describeVersionMismatch(language, version)].filter((each) => each !== undefined);
  return { isHealthy: failure === undefined, label, rows };
}

/**
 * Runs `raftlab doctor`. As a side effect, its runs fill the code caches, which are valid only for the same `--memory`.
 */
export async function doctor({ memory }: { memory?: string }): Promise<number> {
  const limits = limitsOf(parseMemory(memory));
  const signal = interruptSignal();
  printMachine();
  say(line`\nRunning a known program in each sandbox:`);
  const strict = findStrictSandbox();
  const sandboxes: Sandbox[] = [
    { kind: "none" },
    { kind: "process" },
    ...("sandbox" in strict ? [strict.sandbox] : []),
  ];
  const limit = pLimit(availableParallelism());
  const strictest = { sandbox: sandboxes.at(-1)!, limits };
  const checks = [
    ...sandboxes.map((sandbox) => limit(() => checkSandbox({ sandbox, limits }, signal))),
    ...loadLanguages().map((language) => limit(() => checkLanguage(language, strictest, signal))),
  ];
  // The loop reports the first error, in the order of the rows.
  void Promise.allSettled(checks);
  let isHealthy = true;
  for (const check of checks) {
    const { label, rows, ...result } = await check;
    if (!signal.aborted) rows.forEach((row, i) => printRow(i === 0 ? label : "", row));
    isHealthy &&= result.isHealthy;
  }
  if (signal.aborted) return EXIT.unknown;
  if ("missing" in strict) printRow("strict", `not available: ${strict.missing}`);
  say(
    isHealthy ? line`\nThis machine can test and grade.` : line`\nPlease include all of this output in a bug report.`,
  );
  return isHealthy ? EXIT.pass : EXIT.testerError;
}
