/** `raftlab doctor`: prints machine details for a bug report, and runs a known program in each sandbox. */
import { availableParallelism, release, tmpdir, totalmem } from "node:os";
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

/**
 * Runs the control program (a program that is known to pass) in a sandbox, prints the result, and returns whether it
 * passed.
 */
async function checkSandbox(confinement: Confinement, signal: AbortSignal): Promise<boolean> {
  const beganAtMs = performance.now();
  const failure = await runControl({ confinement, signal, staging: tmpdir() });
  if (signal.aborted) return false;
  const seconds = ((performance.now() - beganAtMs) / 1_000).toFixed(1);
  printRow(
    confinement.sandbox.kind,
    failure === undefined ? `passed, in ${seconds} s` : `FAILED: the control program ${failure}`,
  );
  return failure === undefined;
}

/** Checks an optional language. Returns false only if it is installed and its control program fails. */
async function checkLanguage(language: Language, confinement: Confinement, signal: AbortSignal): Promise<boolean> {
  const { name } = language;
  const version = await language.version().catch((error: Error) => error);
  if (typeof version !== "string") {
    printRow(name, version.message);
    printRow("", `Only submissions in ${name} are affected.`);
    return true;
  }
  const failure = await runControl({ confinement, signal, staging: tmpdir(), language });
  printRow(name, failure === undefined ? `passed, with ${version}` : `FAILED: the control program ${failure}`);
  const difference = describeVersionMismatch(language, version);
  if (difference !== undefined) printRow("", difference);
  return failure === undefined;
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
  const working: string[] = [];
  for (const sandbox of sandboxes) if (await checkSandbox({ sandbox, limits }, signal)) working.push(sandbox.kind);
  if (signal.aborted) return EXIT.unknown;
  let isHealthy = working.length === sandboxes.length;
  for (const language of loadLanguages())
    if (!(await checkLanguage(language, { sandbox: sandboxes.at(-1)!, limits }, signal))) isHealthy = false;
  if ("missing" in strict) printRow("strict", `not available: ${strict.missing}`);
  say(
    isHealthy ? line`\nThis machine can test and grade.` : line`\nPlease include all of this output in a bug report.`,
  );
  return isHealthy ? EXIT.pass : EXIT.testerError;
}
