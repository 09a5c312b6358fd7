/**
 * Builds a Go submission into a WebAssembly module. Calls Go's compiler and linker directly, so a submission can't use the
 * network, cgo, `go generate` or another module.
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { KitGap, MachineFault } from "../../../base/fault";
import { kitRoot } from "../../../base/kit-root";
import { inScratchFolder } from "../../../base/platform/scratch-folder";
import { withFunctionNotes } from "../../../engine/realm/go/function-notes";
import type { Branch, Program } from "../../../engine/realm/program";
import type { GoProgram } from "../../../engine/realm/go/program";
import { showProblem, type Compiled, type Problem } from "../../compiler/problem";
import { sealOf } from "../../compiler/seal";
import { isIncluded } from "../constraints";
import { editionOf, targetOf, type GoTarget } from "../edition";
import { functionsIn, plainSymbol } from "../functions";
import { gapSentence } from "../gaps";
import { planOf, type GoPackage, type GoPlan, type GoWorld } from "../plan";
import { withoutOptional } from "../service-table";
import type { BuildRequest, ToolEnd, Workshop } from "../../language";
import { isLent } from "../../lent";
import type { SubmittedFile } from "../../taken";
import { byName } from "../../tree";
import { errorsIn, gapAmong, problemsAmong } from "./blame";
import { keepModule, keptModule } from "./kept-modules";
import { compiledPackages, GO_INSIDE, isOnLinux, isStandard, TARGET, toolchain, type Toolchain } from "./toolchain";

/** A module needs no source map, because Go's runtime tracks line numbers itself. */
const NO_MAP = '{"version":3,"sources":[],"names":[],"mappings":""}';

/** Since Go 1.23, a timer's channel never holds a stale value. Go 1.27 removes the setting that restores the old behavior. */
const [FRESH_TIMERS, ONLY_FRESH_TIMERS] = [23, 27];

interface Site {
  go: Toolchain;
  /** The only folder that the tools write to. */
  scratch: string;
  workshop: Workshop;
}

/**
 * @throws KitGap if the kit doesn't support something that the student's course allows
 * @throws KitFault if Go is missing, or the machine prevents the build
 */
export async function buildGo(
  taken: readonly SubmittedFile[],
  order: BuildRequest,
  workshop: Workshop,
): Promise<Compiled> {
  if (order.protocol.replica.className !== "Raft") throw new KitGap(gapSentence("supports Go only in the Raft labs"));
  const go = await toolchain();
  const files = taken.filter((file) => !file.name.endsWith(".go") || isIncluded(file.text, go.minor));
  const found = targetOf(order.role, editionOf(files), files);
  if ("gap" in found) throw new KitGap(found.gap);
  const needed = typeof found.target === "string" ? undefined : withoutOptional(found.target);
  if (needed === undefined) return buildTarget(files, found.target, order, workshop);
  const whole = await buildTarget(files, found.target, order, workshop).catch((error: unknown) => {
    if (!(error instanceof KitGap)) throw error;
  });
  return whole?.ok ? whole : buildTarget(files, needed, order, workshop);
}

async function buildTarget(
  files: readonly SubmittedFile[],
  target: GoTarget,
  { role: demanded, protocol: { name, replica }, environment }: BuildRequest,
  workshop: Workshop,
): Promise<Compiled> {
  const go = await toolchain();
  const plan = planOf(files, target, worldOf(go));
  if (plan.gap !== undefined) throw new KitGap(gapSentence(plan.gap));
  if (plan.problems.length > 0) return { ok: false, problems: plan.problems };
  const packages = await compiledPackages(go, plan.standard);
  const key = sealOf([{ name: go.version, contents: JSON.stringify([packages, plan.packages, plan.language]) }]);
  const kept = workshop.isOwn ? keptModule(key) : undefined;
  const plain = (): GoPlan => planOf(files, target, { ...worldOf(go), isPlain: true });
  const module = kept ?? (await inScratchFolder((scratch) => built(plan, plain, packages, { go, scratch, workshop })));
  if (Array.isArray(module)) return { ok: false, problems: module };
  if (workshop.isOwn && kept === undefined) keepModule(key, module);
  const inGo = { version: go.version, loops: plan.loops, lacksSnapshots: plan.lacksSnapshots, environment };
  const { script, functions, texts } = noting(module, plan);
  const code = { script, map: NO_MAP, texts, go: { ...inGo, functions } };
  const service = demanded === "raft" ? undefined : demanded;
  const serving = { role: service?.name ?? "raft", service, hasOwnMessages: typeof target === "object" || undefined };
  const program: GoProgram = { ...serving, protocol: name, replica, ...code, ...identityOf(plan) };
  return { ok: true, program };
}

/** Instruments the module to record which of the submission's functions run. */
function noting(module: Buffer, { used }: GoPlan): Pick<Program, "script" | "texts"> & { functions: Branch[] } {
  const files = used.filter(({ name, text }) => name.endsWith(".go") && !isLent(text));
  const found = files.flatMap(functionsIn);
  const numbers = new Map(found.map(({ symbol }, number) => [symbol, number]));
  return {
    script: withFunctionNotes(module, found.length, (name) => numbers.get(plainSymbol(name))).toString("base64"),
    functions: found.map(({ branch }) => branch),
    texts: Object.fromEntries(files.map(({ name, text }) => [name, text])),
  };
}

function worldOf(go: Toolchain): GoWorld {
  const kitFile = (path: string): string => readFileSync(join(kitRoot(), GO_INSIDE, path), "utf8");
  return { kitFile, isStandard: (path) => isStandard(go, path) };
}

function identityOf(plan: GoPlan): { files: string[]; hash: string } {
  const used = plan.used.sort(byName);
  return {
    files: used.map(({ name }) => name),
    hash: sealOf(used.map(({ name, text }) => ({ name, contents: text }))),
  };
}

/**
 * Returns the module, or the problems of the first package that fails to compile.
 * @param plain plans a build without the kit's rewrites, which shows whether they caused the errors
 */
async function built(plan: GoPlan, plain: () => GoPlan, packages: string, site: Site): Promise<Buffer | Problem[]> {
  const end = await compileAll(plan, packages, site);
  if (end.kind === "done") return linked(plan, site);
  if (end.kind === "excess") return [end.problem];
  const errors = errorsIn(end.printed);
  blameOthers(errors, plan, site.go);
  const problems = problemsAmong(errors);
  if ((await compileAll(plain(), packages, site)).kind !== "done") return problems;
  throw new KitGap(gapSentence(`broke this code while adapting it to the simulator (${showProblem(problems[0])})`));
}

/** @throws KitFault if the kit or the machine may have caused one of the errors */
function blameOthers(errors: readonly Problem[], { used, language = 0 }: GoPlan, go: Toolchain): void {
  const gap = gapAmong(errors, { files: used, isOnLinux: (name) => isOnLinux(go, name) });
  if (gap !== undefined) throw new KitGap(gap);
  if (language <= go.minor) return;
  const failure = `This code requires Go 1.${language} and doesn't compile with this machine's ${go.version}`;
  throw new MachineFault(`${failure} (${showProblem(problemsAmong(errors)[0])}): install a newer Go.`);
}

function runTool({ go, scratch, workshop }: Site, tool: "compile" | "link", args: readonly string[]): Promise<ToolEnd> {
  const env = { ...TARGET, GOMAXPROCS: "2" };
  return workshop.run({ line: [join(go.tools, tool), ...args], env, reads: [go.tools, go.cache], scratch });
}

function archiveOf({ scratch }: Site, position: number): string {
  return join(scratch, `${position}.a`);
}

/** Compiles the packages in order, up to the first that fails. Paths in its output are relative to the submission's folder. */
async function compileAll(plan: GoPlan, compiled: string, site: Site): Promise<ToolEnd> {
  const { scratch, go } = site;
  const sources = join(scratch, "src");
  const own = plan.packages.map(({ path }, i) => `packagefile ${path}=${archiveOf(site, i)}\n`);
  const list = written(join(scratch, "packages"), compiled + own.join(""));
  const language = `-lang=go1.${Math.min(plan.language ?? go.minor, go.minor)}`;
  const options = [language, "-complete", "-nolocalimports", "-pack", "-dwarf=false", "-trimpath", sources];
  for (const [i, each] of plan.packages.entries()) {
    const paths = each.files.map(({ name, text }) => written(join(sources, name), text));
    const embeds = written(join(scratch, "embeds"), embedsOf(each, sources));
    const places = ["-importcfg", list, "-embedcfg", embeds, "-p", each.path, "-o", archiveOf(site, i)];
    const end = await runTool(site, "compile", [...options, ...places, ...paths]);
    if (end.kind === "refused") return { ...end, printed: end.printed.replaceAll(sources, "") };
    if (end.kind !== "done") return end;
  }
  return { kind: "done" };
}

/** Writes the files that a package embeds, and returns the compiler's `-embedcfg` configuration for them. */
function embedsOf({ files, embedded = [] }: GoPackage, sources: string): string {
  const inPackage = ({ name }: SubmittedFile): string => posix.relative(posix.dirname(files[0].name), name);
  const all = embedded.flatMap(([, found]) => found);
  return JSON.stringify({
    Patterns: Object.fromEntries(embedded.map(([pattern, found]) => [pattern, found.map(inPackage)])),
    Files: Object.fromEntries(all.map((file) => [inPackage(file), written(join(sources, file.name), file.text)])),
  });
}

/** @throws MachineFault if the linker rejects code that compiled */
async function linked({ language = Infinity, packages }: GoPlan, site: Site): Promise<Buffer | Problem[]> {
  const [list, module] = ["packages", "module.wasm"].map((name) => join(site.scratch, name));
  const hasOldTimers = language < FRESH_TIMERS && site.go.minor < ONLY_FRESH_TIMERS;
  // Make rand.Seed a no-op: servers that pass it the same number would get the same timeouts.
  const defaults = `-X=runtime.godebugDefault=adaptivestackstart=0,randseednop=1${hasOldTimers ? ",asynctimerchan=1" : ""}`;
  const options = ["-buildmode=c-shared", "-w", "-checklinkname=0", defaults, "-importcfg", list, "-o", module];
  const end = await runTool(site, "link", [...options, archiveOf(site, packages.length - 1)]);
  if (end.kind === "done") return readFileSync(module);
  if (end.kind === "excess") return [end.problem];
  // The cause may be a full disk, so another attempt may help.
  const [reason] = end.printed.trim().split("\n");
  throw new MachineFault(
    `The Go linker failed (${reason}), so there is no grade yet. If it fails again, tell your instructor.`,
  );
}

function written(path: string, text: string): string {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  return path;
}
