/**
 * Keeps what the tests have measured about a submission, in one file for each lab part, and writes the page that shows
 * it.
 */
import { basename, join, relative, resolve } from "node:path";
import * as z from "zod";
import { unique } from "../base/lists";
import { isFile } from "../base/disk";
import { projectRoot } from "../base/kit-root";
import { ignoreMachineErrors } from "../base/machine-error";
import { BUILT } from "../base/outputs";
import { tryReadJson } from "../base/read-text";
import { line, shownLine, type Shown } from "../base/text/shown";
import { writeWholeFile } from "../base/whole-file";
import { editionLabNumbers } from "../course/editions";
import { isOwnResult } from "../course/own-scenario";
import { labNames, labPart, scenariosOf } from "../course/registry";
import { poolFailovers } from "../engine/trace/failover-sample";
import { renderPerformancePage, type PartPerformance } from "../report/performance/page";
import { partFiguresSchema, summarizePart } from "../report/performance/part-figures";
import {
  addVersion,
  joinVerdicts,
  verdictsSchema,
  versionCurveOf,
  versionSchema,
} from "../report/performance/versions";
import { passedSamples, adviceOnTimers } from "../report/terminal/timer-advice";
import { labTitle } from "../report/terminal/test-lines";
import { readBuiltFile } from "../run/kit-identity";
import { detectEdition } from "./course-numbers";
import { filePrefixOf } from "./failure-files";
import { hashSources, type StudentResult } from "./latest-results";
import { passedParts } from "./reminder";
import { folderKeyOf } from "./saved-failure";

const FORMAT = "raftlab/performance/1";

const savedPartSchema = z.object({
  format: z.literal(FORMAT),
  versions: z.array(versionSchema),
  /** The program that was tested last. Its verdicts wait here, since a later command may measure its curves. */
  latest: z.object({ program: z.string(), verdicts: verdictsSchema }).optional(),
  /** From the last time that all of the part's tests passed. `code` is the hash of the sources at that time. */
  figures: partFiguresSchema.extend({ code: z.string() }).optional(),
});

type SavedPart = z.infer<typeof savedPartSchema>;

/** A submission's files of measurements, and its page. */
class PerformanceFiles {
  readonly page: string;
  private readonly folder: string;

  constructor(impl: string, project: string) {
    this.page = join(project, BUILT, `${filePrefixOf(impl)}performance.html`);
    this.folder = join(project, BUILT, "performance", folderKeyOf(impl));
  }

  /** A damaged file counts as empty. Later tests fill it again. */
  read(lab: string): SavedPart {
    return savedPartSchema.safeParse(tryReadJson(this.folder, `${lab}.json`)).data ?? { format: FORMAT, versions: [] };
  }

  write(lab: string, part: SavedPart): void {
    writeWholeFile(join(this.folder, `${lab}.json`), JSON.stringify(part));
  }
}

function testsWithPoints(lab: string): string[] {
  return scenariosOf(lab).flatMap(({ name, points }) => (points === 0 ? [] : name));
}

/** Returns what the tests of each lab part have shown. It has figures if all of them passed. */
function measureParts({ scenarios }: MeasuredSuite) {
  const passed = passedParts({ scenarios });
  const ofCourse = scenarios.filter((result) => !isOwnResult(result));
  return [...Map.groupBy(ofCourse, ({ lab }) => lab)].map(([lab, results]) => {
    const runs = results.flatMap((result) => result.runs);
    const testsThat = (wanted: string): string[] =>
      results.flatMap(({ scenario, verdict }) => (verdict === wanted ? scenario : []));
    return {
      lab,
      curves: poolFailovers(runs.filter(({ edits }) => edits === "")).map(versionCurveOf),
      advice: adviceOnTimers(passedSamples(results)).at(0),
      verdicts: { passed: testsThat("pass"), failed: testsThat("fail") },
      figures: passed.includes(lab) && runs.some((run) => run.performance) ? summarizePart(runs) : undefined,
    };
  });
}

type MeasuredPart = ReturnType<typeof measureParts>[number];

/** @param code the hash of the sources @param program the hash of the lab part's program */
function updatePart(saved: SavedPart, part: MeasuredPart, code: string, program: string): SavedPart {
  const { lab, curves, advice, figures } = part;
  const verdicts = joinVerdicts([part.verdicts, ...(saved.latest?.program === program ? [saved.latest.verdicts] : [])]);
  const isVersion = curves.length > 0 || saved.versions.some((version) => version.program === program);
  // oxlint-disable-next-line raftlab/deterministic -- only the legend of the page shows it
  const tested = { program, testedAtMs: Date.now(), curves, verdicts, advice };
  return {
    format: FORMAT,
    versions: isVersion ? addVersion(saved.versions, tested, testsWithPoints(lab)) : saved.versions,
    latest: { program, verdicts },
    figures: figures === undefined ? saved.figures : { ...figures, code },
  };
}

/** @param first the lab parts that were just tested, which the page shows first */
function renderPage(files: PerformanceFiles, impl: string, code: string, first: readonly string[]): string {
  const numbers = editionLabNumbers(detectEdition(impl));
  const parts = unique([...first, ...labNames()]).flatMap((lab): PartPerformance[] => {
    const { versions, figures } = files.read(lab);
    if (versions.length === 0 && figures === undefined) return [];
    const title = `${labTitle(lab, numbers)}: ${labPart(lab).title}`;
    return [{ title, versions, tests: testsWithPoints(lab), figures, isOlderCode: figures?.code !== code }];
  });
  return renderPerformancePage(basename(resolve(impl)), parts, readBuiltFile("performance-page.css").toString("utf8"));
}

type MeasuredSuite = Pick<StudentResult, "impl" | "scenarios" | "compiled">;

/**
 * Saves what a suite has measured, also in a test of failovers that failed, and writes the page. Write errors are
 * ignored.
 *
 * @returns the line that names the page, if the suite has measured curves or figures
 */
export function savePerformance(suite: MeasuredSuite, project = projectRoot()): Shown | undefined {
  const { impl, compiled } = suite;
  const parts = measureParts(suite);
  if (parts.length === 0) return undefined;
  return ignoreMachineErrors(() => {
    const files = new PerformanceFiles(impl, project);
    const code = hashSources(impl);
    for (const part of parts)
      files.write(part.lab, updatePart(files.read(part.lab), part, code, compiled?.get(part.lab) ?? code));
    const measured = parts.flatMap(({ lab, curves, figures }) => (curves.length > 0 || figures ? lab : []));
    // A verdict alone may change what the page says about a version.
    if (measured.length > 0 || isFile(files.page)) writeWholeFile(files.page, renderPage(files, impl, code, measured));
    if (measured.length === 0) return undefined;
    return line`Performance: ${shownLine(relative(process.cwd(), files.page).replaceAll("\\", "/"))}`;
  });
}
