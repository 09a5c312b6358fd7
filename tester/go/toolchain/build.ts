/**
 * Builds a Go submission into a WebAssembly module. It compiles a rewritten copy of the source, in which imports are
 * redirected and loop iterations are counted, but no line or column has moved.
 *
 * It calls Go's compiler and linker directly, so a submission can't use the network, cgo, `go generate` or another
 * module, and the sandbox only needs to read Go's cache. `go vet` runs in parallel with the linker, except in a
 * grading.
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import { KitGap, MachineError } from "../../base/fault";
import { withDirectJumps } from "../wasm/direct-jumps";
import type { GoProgram } from "../wasm/program";
import { withRuntimeNotes } from "../wasm/runtime-notes";
import { byName } from "../../base/sort-by";
import { checksumOf } from "../../submission/compiler/checksum";
import { isSubstitute } from "../../submission/substitute-file";
import { formatProblem, type Compiled, type Problem } from "../../submission/compiler/problem";
import type { BuildRequest, ToolRunner } from "../../submission/language";
import type { SubmittedFile } from "../../submission/file-selection";
import { isIncluded, MINOR_MIN } from "../constraints";
import { KIT_FILE_SUFFIX } from "../course-files";
import { collectClues, chooseTarget, type GoTarget } from "../edition";
import { gapSentence } from "../gaps";
import { hasCourseFields, type GoFileSummary } from "../file-summary";
import { planBuild, type GoPackage, type GoPlan, type GoWorld, type Use } from "../plan";
import { recordedVersion } from "../recorded-version";
import { optionalClassesOf, withoutClasses } from "../service-table";
import { hasRaft, describeUnknownSkeleton } from "../unknown-skeleton";
import { summarizeFiles, rewrite, type Rewritten } from "./adapter";
import { parseErrors, findGapMessage, plainText, formatProblems, type FailedBuild } from "./blame";
import { cacheModule, readCachedModule, type BuiltModule } from "./module-cache";
import { mayBecomeStandard, mayBeNewer, findNewerSyntax, missingFeatureError, findUnknownSyntax } from "./newer-names";
import { archiveOf, OverLimit, runTool, sourceFolderOf, type BuildSite } from "./site";
import { compilePackages, isOnLinux, isStandard, kitFile, toolchain, type Toolchain } from "./toolchain";
import { asWarnings, vet } from "./vet";

/** A module needs no source map, because Go's runtime tracks line numbers itself. */
const NO_MAP = '{"version":3,"sources":[],"names":[],"mappings":""}';

/** Since Go 1.23, a timer's channel never holds a stale value. */
const NEW_TIMERS_MINOR = 23;
/** Go 1.27 removes the setting that restores the old timers. */
const OLD_TIMERS_REMOVED_MINOR = 27;

/**
 * The least language version of an instrumented build, whose probes are generic functions. Go 1.21 has generics, and is
 * the last version in which older code keeps its meaning.
 */
const PROBES_MINOR = 21;

/** The maximum number of characters that a message quotes from a loop. */
const LOOP_QUOTE_MAX = 100;

/**
 * The header of each substitute file, that is, of the course's Raft when it replaces the student's. It pins the Go
 * version, so that a student's go.mod can't change that Raft's behavior, and preserves the line numbers.
 */
const SUBSTITUTE_HEAD = `//go:build go1.${MINOR_MIN}\n//line :1:1\n`;

/**
 * The latest program that was built from the user's own code, and its inputs. Watch mode tests each saved version
 * several times, and a child process that gets the same program again can reuse the code that V8 has optimized.
 */
let latest: { inputs: string; compiled: Compiled } | undefined;

/**
 * @throws KitGap if the kit doesn't support something that the student's course allows
 * @throws KitError if Go is missing, or the machine prevents the build
 */
export async function buildGo(
  submittedFiles: readonly SubmittedFile[],
  request: BuildRequest,
  runner: ToolRunner,
): Promise<Compiled> {
  // `isOwn` means that the user builds their own code, as opposed to grading somebody else's.
  if (!runner.isOwn || request.isInstrumented) return buildUncached(submittedFiles, request, runner);
  const inputs = JSON.stringify([submittedFiles, request]);
  if (latest?.inputs === inputs) return latest.compiled;
  const compiled = await buildUncached(submittedFiles, request, runner);
  // `lint` is undefined if `go vet` was stopped, and such a result isn't reused.
  if (compiled.ok && compiled.lint !== undefined) latest = { inputs, compiled };
  return compiled;
}

async function buildUncached(
  submittedFiles: readonly SubmittedFile[],
  request: BuildRequest,
  runner: ToolRunner,
): Promise<Compiled> {
  if (request.protocol.replica.className !== "Raft") throw new KitGap(gapSentence("supports Go only in the Raft labs"));
  const go = await toolchain();
  const files = submittedFiles.filter((file) => !file.name.endsWith(".go") || isIncluded(file.text, go.minor));
  const found = chooseTarget(request.role, files);
  if ("gap" in found) throw new KitGap(found.gap);
  try {
    return await inScratchFolder((scratch) => buildTarget(files, found.target, request, { go, scratch, runner }));
  } catch (error) {
    if (error instanceof OverLimit) return { ok: false, problems: [error.problem] };
    throw error;
  }
}

/**
 * Builds the whole target if possible. A service may have optional classes of servers or clients, which need packages
 * that the student may not have finished. If the whole doesn't build, tries without one of those, and otherwise without
 * all.
 */
async function buildTarget(
  files: readonly SubmittedFile[],
  target: GoTarget,
  request: BuildRequest,
  site: BuildSite,
): Promise<Compiled> {
  const sources = await summarizeFiles(files, site);
  const build = (each: GoTarget): Promise<Compiled> =>
    buildPlan(planBuild(files, sources, each, worldOf(site.go)), each, request, site);
  const optional = typeof target === "string" ? [] : optionalClassesOf(target);
  if (typeof target === "string" || optional.length === 0) return build(target);
  const tryWithout = (...names: string[]): Promise<Compiled | undefined> =>
    resultIfOk(build(withoutClasses(target, names)));
  let best = await tryWithout();
  if (best !== undefined) return best;
  const minimal = await build(withoutClasses(target, optional));
  if (minimal.ok && optional.length > 1) for (const name of optional) best ??= await tryWithout(name);
  return best ?? minimal;
}

async function resultIfOk(building: Promise<Compiled>): Promise<Compiled | undefined> {
  const compiled = await building.catch((error: unknown) => {
    if (!(error instanceof KitGap)) throw error;
  });
  return compiled?.ok ? compiled : undefined;
}

/**
 * Rewrites, compiles and links the planned packages. If the request asks for it, also builds an instrumented copy,
 * which reports the lines that it runs.
 */
async function buildPlan(
  plan: GoPlan,
  target: GoTarget,
  { role: requestedRole, protocol: { name, replica }, environment, isInstrumented }: BuildRequest,
  site: BuildSite,
): Promise<Compiled> {
  const { go } = site;
  if (plan.gap !== undefined) throw new KitGap(gapSentence(plan.gap));
  if (plan.problems.length > 0) return { ok: false, problems: plan.problems };
  const importConfig = await compilePackages(go, plan.standard);
  const rewritten = await rewrite(plan, importConfig, "full", site);
  const module = await buildOrLoadModule(plan, rewritten, importConfig, site);
  // The build undoes changes to the course's files, and the student's code may depend on one. So show those warnings
  // with the errors.
  if (Array.isArray(module)) return { ok: false, problems: [...module, ...plan.warnings] };
  const instrumentedSources = isInstrumented ? await rewrite(plan, importConfig, "instrumented", site) : undefined;
  const instrumented = instrumentedSources && (await buildOrLoadModule(plan, instrumentedSources, importConfig, site));
  if (Array.isArray(instrumented)) return { ok: false, problems: instrumented };
  const studentSources = plan.sources.filter(({ text }) => !isSubstitute(text));
  const inGo = {
    version: go.version,
    loops: quoteLoops(rewritten, studentSources),
    points: rewritten.points,
    skeleton: { title: plan.skeleton.title, parts: plan.skeleton.parts },
    environment,
    instrumented: instrumented && withRuntimeNotes(instrumented.bytes).toString("base64"),
  };
  const texts = Object.fromEntries(studentSources.map(({ name, text }) => [name, text]));
  const script = (instrumented === undefined ? module.bytes : withRuntimeNotes(module.bytes)).toString("base64");
  const code = {
    script,
    map: NO_MAP,
    texts,
    branches: instrumentedSources?.branches,
    probes: instrumentedSources?.probes,
    go: inGo,
  };
  const service = requestedRole === "raft" ? undefined : requestedRole;
  const serving = { role: service?.name ?? "raft", service, hasOwnMessages: typeof target === "object" || undefined };
  const program: GoProgram = {
    ...serving,
    protocol: name,
    replica: { ...replica, showsAllFields: studentSources.length === plan.sources.length },
    leniencies: plan.skeleton.allows,
    unchecked: plan.skeleton.unchecked,
    ...code,
    ...identityOf(plan),
    warnings: plan.warnings,
  };
  return { ok: true, program, lint: asWarnings(module.lint) };
}

/** Builds the module, unless it is in the cache. If the code doesn't compile, returns the array of problems instead. */
async function buildOrLoadModule(
  plan: GoPlan,
  rewritten: Rewritten,
  importConfig: string,
  site: BuildSite,
): Promise<BuiltModule | Problem[]> {
  const { go, runner } = site;
  const key = checksumOf([
    { name: go.version, contents: JSON.stringify([importConfig, plan.packages, plan.language, rewritten]) },
  ]);
  const cachedModule = runner.isOwn ? readCachedModule(key) : undefined;
  const module = cachedModule ?? (await compileAndLink(plan, rewritten, importConfig, site));
  if (runner.isOwn && cachedModule === undefined && !Array.isArray(module)) cacheModule(key, module);
  return module;
}

/** Returns the first line of each loop in these files, keyed by `file:line`. */
function quoteLoops({ loops }: Rewritten, files: readonly GoFileSummary[]): Record<string, string> {
  const lines = new Map(files.map(({ name, text }) => [name, text.split("\n")]));
  const quoted: Record<string, string> = {};
  for (const { file, line } of loops)
    if (lines.has(file)) quoted[`${file}:${line}`] = lines.get(file)![line - 1].trim().slice(0, LOOP_QUOTE_MAX);
  return quoted;
}

function worldOf(go: Toolchain): GoWorld {
  return {
    kitFile,
    isStandard: (path) => isStandard(go, path),
    mayBecomeStandard: (path) => mayBecomeStandard(go, path),
  };
}

function identityOf(plan: GoPlan): { files: string[]; hash: string } {
  const used = [...plan.sources, ...plan.data].sort(byName);
  return {
    files: used.map(({ name }) => name),
    hash: checksumOf(used.map(({ name, text }) => ({ name, contents: text }))),
  };
}

/**
 * Returns the module, or the problems of the first package that fails to compile.
 *
 * @throws KitError if the errors may not be the student's: the code may need a newer Go, or the kit lacks or broke
 *   something
 */
async function compileAndLink(
  plan: GoPlan,
  rewritten: Rewritten,
  importConfig: string,
  site: BuildSite,
): Promise<BuiltModule | Problem[]> {
  const allErrors = await compileAll(plan, rewritten, importConfig, site);
  if (allErrors.length === 0) return linkAndVet(plan, rewritten, importConfig, site);
  const newerUses = [...plan.unknown, ...rewritten.unknown.filter(mayBeNewer)].filter((use) =>
    allErrors.some((error) => isAbout(error, use)),
  );
  // An error is certain if a newer Go would report it too.
  const isCertain = (error: Problem): boolean =>
    error.text !== "too many errors" && !newerUses.some((use) => isAbout(error, use) || mayFollowFrom(error, use));
  const errors = findStudentErrors(allErrors.filter(isCertain), rewritten, plan, site.go);
  const problems = formatProblems(errors);
  const unknown =
    errors.length === 0
      ? newerUses[0]
      : (findNewerSyntax(errors, plan.sources, site.go) ?? findUnknownSyntax(problems, plan.language, site.go));
  if (unknown !== undefined) throw missingFeatureError(unknown, site.go, recordedVersion());
  // Compile once more with only the imports redirected. If the errors disappear, the kit's rewrites caused them.
  const plain = await rewrite(plan, importConfig, "plain", site);
  if ((await compileAll(plan, plain, importConfig, site)).some(isCertain)) {
    checkSkeletonInterface(errors, plan);
    return problems;
  }
  throw new KitGap(gapSentence(`broke this code while adapting it to the simulator (${formatProblem(problems[0])})`));
}

/**
 * Tells a student's mistake from an unknown skeleton (a course's starter code), whose types differ from those that the
 * kit calls.
 *
 * @throws KitGap if a Raft or its store compiles, but the kit can't call it
 */
function checkSkeletonInterface(errors: readonly Problem[], { skeleton, sources }: GoPlan): void {
  const clues = collectClues(sources);
  if (errors.some(({ file }) => file !== KIT_FILE_SUFFIX) || !hasRaft(clues)) return;
  throw new KitGap(describeUnknownSkeleton(skeleton, clues, `the types differ (${plainText(errors[0])})`));
}

/**
 * Returns the errors that are the student's. Code that was written for the course's tester is compiled only so that its
 * own mistakes show. So an error there doesn't count if it is about a name that the kit lacks.
 *
 * @throws KitGap if the kit may have caused one of the errors
 */
function findStudentErrors(errors: Problem[], { mistakes }: Rewritten, plan: GoPlan, go: Toolchain): Problem[] {
  const build: FailedBuild = {
    files: plan.sources,
    testerNames: plan.testerNames,
    hasOwnPersister: plan.sources.some(hasCourseFields),
    isOnLinux: (name) => isOnLinux(go, name),
  };
  const own = errors.filter(
    (error) =>
      mistakes.some(({ file, line }) => error.file === file && error.line === line) && !findGapMessage([error], build),
  );
  if (own.length > 0) return own;
  const gap = findGapMessage(errors, build);
  if (gap !== undefined) throw new KitGap(gap);
  return errors;
}

function isAbout(error: Problem, { file, line, name }: Use): boolean {
  return error.file === file && error.line === line && error.text.includes(name.split(/[. ]/).at(-1)!);
}

/**
 * Whether an error may only be a consequence of a name that this Go lacks. The compiler skips a missing type's
 * arguments, so their imports seem unused. It also takes `v2` for the name of a missing package such as
 * `encoding/json/v2`.
 */
function mayFollowFrom({ file, text }: Problem, use: Use): boolean {
  const versioned = /(\w+)\/v\d+$/.exec(use.name);
  const isItsName = versioned !== null && text === `undefined: ${versioned[1]}`;
  return file === use.file && (isItsName || / imported (as \S+ )?and not used/.test(text));
}

/** Compiles the packages in order, and returns the errors of the first that fails. */
async function compileAll(
  plan: GoPlan,
  { texts, branches }: Rewritten,
  compiled: string,
  site: BuildSite,
): Promise<Problem[]> {
  const { scratch, go } = site;
  const sources = sourceFolderOf(site);
  const packageLines = plan.packages.map(({ path }, i) => `packagefile ${path}=${archiveOf(site, i)}\n`);
  const list = writeText(join(scratch, "packages"), compiled + packageLines.join(""));
  // Use the version in go.mod, raised for an instrumented build (one with `branches`), and capped at the installed one.
  const language = `-lang=go1.${Math.min(Math.max(plan.language ?? go.minor, branches ? PROBES_MINOR : 0), go.minor)}`;
  const options = [language, "-complete", "-nolocalimports", "-pack", "-dwarf=false", "-trimpath", sources];
  for (const [i, each] of plan.packages.entries()) {
    const paths = each.files
      .filter(({ name }) => name in texts)
      .map(({ name, text }) =>
        writeText(join(sources, name), (isSubstitute(text) ? SUBSTITUTE_HEAD : "") + texts[name]),
      );
    const embeds = writeText(join(scratch, "embeds"), writeEmbeddedFiles(each, sources));
    const places = ["-importcfg", list, "-embedcfg", embeds, "-p", each.path, "-o", archiveOf(site, i)];
    const failure = await runTool(site, join(go.tools, "compile"), [...options, ...places, ...paths]);
    if (failure !== undefined) return parseErrors(failure.replaceAll(sources, ""));
  }
  return [];
}

/** Writes the files that a package embeds, and returns the compiler's `-embedcfg` configuration for them. */
function writeEmbeddedFiles({ files, embedded = [] }: GoPackage, sources: string): string {
  const inPackage = ({ name }: SubmittedFile): string => posix.relative(posix.dirname(files[0].name), name);
  const all = embedded.flatMap(([, found]) => found);
  return JSON.stringify({
    Patterns: Object.fromEntries(embedded.map(([pattern, found]) => [pattern, found.map(inPackage)])),
    Files: Object.fromEntries(all.map((file) => [inPackage(file), writeText(join(sources, file.name), file.text)])),
  });
}

/**
 * Links the compiled packages. If the code is the user's own, `go vet` runs in parallel, and takes less time than the
 * linker.
 */
async function linkAndVet(
  plan: GoPlan,
  rewritten: Rewritten,
  importConfig: string,
  site: BuildSite,
): Promise<BuiltModule> {
  // An instrumented copy is used for only one run, so optimizing it (`withDirectJumps`) would cost more than it saves.
  if (rewritten.branches) return { bytes: await linkModule(plan, site), lint: [] };
  const linking = linkModule(plan, site);
  const vetting = site.runner.isOwn ? vet(plan, rewritten, importConfig, site) : [];
  // Windows can't delete the build's folder while either tool still runs.
  await Promise.allSettled([linking, vetting]);
  const [bytes, lint] = await Promise.all([linking, vetting]);
  return { bytes: withDirectJumps(bytes), lint };
}

/** @throws MachineError if the linker rejects code that compiled */
async function linkModule({ language = Infinity, packages }: GoPlan, site: BuildSite): Promise<Buffer> {
  const [list, module] = ["packages", "module.wasm"].map((name) => join(site.scratch, name));
  const hasOldTimers = language < NEW_TIMERS_MINOR && site.go.minor < OLD_TIMERS_REMOVED_MINOR;
  // Make rand.Seed a no-op: servers that pass it the same number would get the same timeouts.
  const defaults = `-X=runtime.godebugDefault=adaptivestackstart=0,randseednop=1${hasOldTimers ? ",asynctimerchan=1" : ""}`;
  const options = ["-buildmode=c-shared", "-w", "-checklinkname=0", defaults, "-importcfg", list, "-o", module];
  const failure = await runTool(site, join(site.go.tools, "link"), [...options, archiveOf(site, packages.length - 1)]);
  if (failure === undefined) return readFileSync(module);
  // The cause may be a full disk, so another attempt may help.
  const [reason] = failure.trim().split("\n");
  throw new MachineError(
    `The Go linker failed (${reason}), so there is no grade yet. If it fails again, tell your instructor.`,
  );
}

function writeText(path: string, text: string): string {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  return path;
}
