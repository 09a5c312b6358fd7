/**
 * Runs the adapter, the kit's Go program that summarizes a submission's files and rewrites them for the simulator
 * (inside/adapter/).
 *
 * The adapter uses go/parser and go/types, so a rewrite depends on what a name means and not on its spelling. It edits
 * the source text, because printing a syntax tree would move lines.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { MachineError } from "../../base/fault";
import type { InstrumentedPoint } from "../wasm/points";
import type { GoProbe } from "../wasm/program";
import type { Branch } from "../../engine/runtime/program";
import { asSubstitute, isSubstitute } from "../../submission/substitute-file";
import type { SubmittedFile } from "../../submission/file-selection";
import { courseNamesIn, MISSING_NAMES } from "../course-names";
import { parseHeader } from "../header";
import type { GoFileSummary } from "../file-summary";
import { originalOf } from "../originals";
import { isCourseFile } from "../packages";
import type { GoPlan } from "../plan";
import { runTool, type BuildSite } from "./site";
import { ensureAdapter, kitFile } from "./toolchain";

interface AdapterLine {
  file: string;
  line: number;
}

export interface Rewritten {
  /** The new text of each file, by name. A file that the build doesn't need is absent. */
  texts: Record<string, string>;
  loops: AdapterLine[];
  points: InstrumentedPoint[];
  /**
   * The lines on which code that was written for the course's tester has a compile error that is the student's, not the
   * kit's.
   */
  mistakes: AdapterLine[];
  /** `branches` and `probes` exist only in an instrumented rewrite. */
  branches?: Branch[];
  probes?: GoProbe[];
  /** The names that this Go's standard library lacks, each with the members that its package or type does have. */
  unknown: (AdapterLine & { name: string; known: string[] })[];
}

export async function summarizeFiles(files: readonly SubmittedFile[], site: BuildSite): Promise<GoFileSummary[]> {
  const sources = files
    .filter(({ name }) => name.endsWith(".go"))
    .map((file) => ({
      name: file.name,
      text: file.text.replace(/^\ufeff/, ""),
      course: isCourseFile(file) ? courseNamesIn(parseHeader(file.text).package) : undefined,
      original: isSubstitute(file.text) ? undefined : originalOf(file, kitFile),
    }));
  const summaries = await callAdapter<GoFileSummary[]>("summarize", sources, site);
  // The summary of a course file has only the student's additions, and no comments. That also drops the marker of a
  // substitute (a secret file that the grader supplies), so put the marker back.
  const substitute = new Set(files.filter(({ text }) => isSubstitute(text)).map(({ name }) => name));
  return summaries.map((each) =>
    substitute.has(each.name) && !isSubstitute(each.text) ? { ...each, text: asSubstitute(each.text) } : each,
  );
}

/**
 * Rewrites the packages of a plan for the simulator.
 *
 * @param compiled the import configuration of the packages that are already compiled
 * @param mode a `plain` rewrite only redirects imports and drops test code. If it compiles and the `full` one doesn't,
 *   the kit is at fault. An `instrumented` one is a full one in which the student's own files report what they do.
 */
export function rewrite(
  plan: GoPlan,
  compiled: string,
  mode: "plain" | "full" | "instrumented",
  site: BuildSite,
): Promise<Rewritten> {
  const { packages, isService } = plan;
  // Substitute files are exempt from stalls (injected delays), and a student could copy their marker. A course only
  // ever supplies the Raft under a service, so the marker counts only there.
  const replaceable = packages.flatMap(({ isRaft, files }) => (isService && isRaft ? files : []));
  const substitute = replaceable.filter(({ text }) => isSubstitute(text)).map(({ name }) => name);
  const own =
    mode === "instrumented" ? plan.sources.filter((file) => !isSubstitute(file.text) && !isCourseFile(file)) : [];
  const instrumentedFiles = own.map(({ name }) => name);
  const testerNames = [...MISSING_NAMES, ...plan.testerNames];
  return callAdapter(
    "rewrite",
    { packages, substitute, noted: instrumentedFiles, testerNames, compiled, isService, isPlain: mode === "plain" },
    site,
  );
}

/** @throws MachineError if the adapter fails. It tolerates errors in the code, so the cause may be a full disk. */
async function callAdapter<Answer>(command: string, request: object, site: BuildSite): Promise<Answer> {
  const [from, to] = ["request.json", "answer.json"].map((name) => join(site.scratch, name));
  writeFileSync(from, JSON.stringify(request));
  const failure = await runTool(site, await ensureAdapter(site.go), [command, from, to]);
  if (failure === undefined) return JSON.parse(readFileSync(to, "utf8")) as Answer;
  const [reason] = failure.trim().split("\n");
  throw new MachineError(
    `raftlab couldn't read this Go code (${reason}), so there is no grade yet. If it fails again, tell your instructor.`,
  );
}
