/**
 * Runs the checks of `go vet` that `go test` makes before it runs any test. The findings become warnings: they cost no
 * points, but would stop the student's own `go test`.
 */
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { KitError } from "../../base/fault";
import type { Problem } from "../../submission/compiler/problem";
import { isSubstitute } from "../../submission/substitute-file";
import { KV_FOLDER, SERVICE_FOLDERS } from "../packages";
import type { GoPackage, GoPlan } from "../plan";
import type { Rewritten } from "./adapter";
import { parseErrors, plainText } from "./blame";
import { archiveOf, OverLimit, runTool, sourceFolderOf, type BuildSite } from "./site";

/** `defaultVetFlags` in Go's cmd/go/internal/test, without the check that concerns only test files. */
const CHECKS = "atomic bools buildtag directive errorsas ifaceassert nilfunc printf slog stringintconv".split(" ");

/** From this minor version on, `go test` rejects a name of the standard library that is too new for go.mod. */
const STDVERSION_SINCE = 27;

/** Returns the flags of the checks that `go test` makes in Go 1.`minor`. */
export function vetFlagsFor(minor: number): string[] {
  return [...CHECKS, ...(minor >= STDVERSION_SINCE ? ["stdversion"] : [])].map((name) => `-${name}`);
}

/** One wrong habit often gives many findings, which would push the results off the screen. */
const SHOWN_MAX = 2;

/** A package as the tool reads it: `Config` in golang.org/x/tools/go/analysis/unitchecker. */
interface VetConfig {
  Compiler: "gc";
  /** Empty without a go.mod, which leaves out the checks that depend on the version. */
  GoVersion: string;
  ImportPath: string;
  GoFiles: string[];
  ImportMap: Record<string, string>;
  PackageFile: Record<string, string>;
  /** The files with what the tool has learned about earlier packages, such as which functions wrap `Printf`. */
  PackageVetx: Record<string, string>;
  VetxOutput: string;
  VetxOnly: boolean;
}

/** `go test` checks only the package that it tests, so a helper package may have findings. */
function isTested({ path, isRaft = false }: GoPackage): boolean {
  return isRaft || [KV_FOLDER, ...SERVICE_FOLDERS].some((folder) => path.endsWith(`/${folder}`));
}

/**
 * Returns the findings in packages that have just been compiled, or none if this Go has no vet tool. If the tool was
 * stopped, it returns undefined instead of throwing, because the check must never fail a build.
 *
 * @param compiled the import configuration of the other packages
 */
export async function vet(
  plan: GoPlan,
  rewritten: Rewritten,
  compiled: string,
  site: BuildSite,
): Promise<Problem[] | undefined> {
  try {
    return await vetOwnPackages(plan, rewritten, compiled, site);
  } catch (error) {
    if (error instanceof OverLimit || error instanceof KitError) return undefined;
    throw error;
  }
}

async function vetOwnPackages(
  plan: GoPlan,
  { texts }: Rewritten,
  compiled: string,
  site: BuildSite,
): Promise<Problem[]> {
  if (!["vet", "vet.exe"].some((name) => existsSync(join(site.go.tools, name)))) return [];
  const archives = Object.fromEntries([
    ...[...compiled.matchAll(/^packagefile (.+?)=(.+)/gm)].map(([, path, archive]) => [path, archive] as const),
    ...plan.packages.map(({ path }, i) => [path, archiveOf(site, i)] as const),
  ]);
  const facts: Record<string, string> = {};
  const findings: Problem[] = [];
  for (const each of plan.packages.filter(({ files }) => files.some(({ origin }) => origin === "submission"))) {
    const config: VetConfig = {
      Compiler: "gc",
      GoVersion: plan.language === undefined ? "" : `go1.${Math.min(plan.language, site.go.minor)}`,
      ImportPath: each.path,
      GoFiles: each.files.filter(({ name }) => name in texts).map(({ name }) => join(sourceFolderOf(site), name)),
      ImportMap: Object.fromEntries([...Object.keys(archives), "unsafe"].map((path) => [path, path])),
      PackageFile: archives,
      PackageVetx: facts,
      VetxOutput: `${archives[each.path]}.vetx`,
      VetxOnly: !isTested(each),
    };
    findings.push(...(await vetPackage(config, site)));
    if (existsSync(config.VetxOutput)) facts[each.path] = config.VetxOutput;
  }
  const own = plan.sources.filter(({ text }) => !isSubstitute(text)).map(({ name }) => name);
  return findings.filter(({ file = "" }) => own.includes(file));
}

async function vetPackage(config: VetConfig, site: BuildSite): Promise<Problem[]> {
  const file = join(site.scratch, "vet.cfg");
  writeFileSync(file, JSON.stringify(config));
  const output = await runTool(site, join(site.go.tools, "vet"), [...vetFlagsFor(site.go.minor), file]);
  return output ? parseErrors(output.replaceAll(sourceFolderOf(site), "")) : [];
}

export function asWarnings(findings: readonly Problem[] | undefined): Problem[] | undefined {
  if (findings === undefined) return undefined;
  const firstFindings = findings.slice(0, SHOWN_MAX);
  const rest = findings.length > SHOWN_MAX ? ` go vet finds ${findings.length - SHOWN_MAX} more.` : "";
  const meaning = ` This costs no points here, but go test won't run until you fix it.${rest}`;
  return firstFindings.map((each, i) => ({
    ...each,
    text: `warning: go vet: ${plainText(each)}.${i === firstFindings.length - 1 ? meaning : ""}`,
  }));
}
