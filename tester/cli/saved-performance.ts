/**
 * Keeps what the tests have measured about a submission, in one file for each lab part, and writes the page that shows
 * it.
 */
import { basename, join, relative, resolve } from "node:path";
import * as z from "zod";
import { projectRoot } from "../base/kit-root";
import { ignoreMachineErrors } from "../base/machine-error";
import { BUILT } from "../base/outputs";
import { readTextOrEmpty } from "../base/read-text";
import { tryParseJson } from "../base/text/json";
import { line, shownLine, type Shown } from "../base/text/shown";
import { writeWholeFile } from "../base/whole-file";
import { editionLabNumbers } from "../course/editions";
import { isOwnResult } from "../course/own-scenario";
import { labNames, labPart } from "../course/registry";
import { curvesOf } from "../report/performance/curve";
import { renderPerformancePage, type PartPerformance } from "../report/performance/page";
import { partFiguresSchema, summarizePart } from "../report/performance/part-figures";
import { addVersion, versionSchema } from "../report/performance/versions";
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
    const saved = tryParseJson(readTextOrEmpty(this.folder, `${lab}.json`));
    return (
      (saved === undefined ? undefined : savedPartSchema.safeParse(saved).data) ?? { format: FORMAT, versions: [] }
    );
  }

  write(lab: string, part: SavedPart): void {
    writeWholeFile(join(this.folder, `${lab}.json`), JSON.stringify(part));
  }
}

/** Returns the runs of each lab part that has measured something: curves, or figures if all its tests passed. */
function measuredParts({ scenarios }: MeasuredSuite) {
  const passed = passedParts({ scenarios });
  const ofCourse = scenarios.filter((result) => !isOwnResult(result));
  return [...Map.groupBy(ofCourse, ({ lab }) => lab)].flatMap(([lab, results]) => {
    const runs = results.flatMap((result) => result.runs);
    const curves = curvesOf(runs.filter(({ edits }) => edits === ""));
    const figures = passed.includes(lab) && runs.some((run) => run.performance) ? summarizePart(runs) : undefined;
    return curves.length > 0 || figures !== undefined ? [{ lab, curves, figures }] : [];
  });
}

/** @param first the lab parts that were just tested, which the page shows first */
function renderPage(files: PerformanceFiles, impl: string, code: string, first: readonly string[]): string {
  const numbers = editionLabNumbers(detectEdition(impl));
  const parts = [...new Set([...first, ...labNames()])].flatMap((lab): PartPerformance[] => {
    const { versions, figures } = files.read(lab);
    if (versions.length === 0 && figures === undefined) return [];
    const title = `${labTitle(lab, numbers)}: ${labPart(lab).title}`;
    return [{ title, versions, figures, isOlderCode: figures?.code !== code }];
  });
  return renderPerformancePage(basename(resolve(impl)), parts, readBuiltFile("performance-page.css").toString("utf8"));
}

type MeasuredSuite = Pick<StudentResult, "impl" | "scenarios" | "compiled">;

/**
 * Saves what a suite has measured, also in a test of failovers that failed, and writes the page. Write errors are
 * ignored.
 *
 * @returns the line that names the page, if it was written
 */
export function savePerformance(suite: MeasuredSuite, project = projectRoot()): Shown | undefined {
  const { impl, compiled } = suite;
  const measured = measuredParts(suite);
  if (measured.length === 0) return undefined;
  return ignoreMachineErrors(() => {
    const files = new PerformanceFiles(impl, project);
    const code = hashSources(impl);
    for (const { lab, curves, figures } of measured) {
      const saved = files.read(lab);
      // oxlint-disable-next-line raftlab/deterministic -- only the legend of the page shows it
      const latest = { program: compiled?.get(lab) ?? code, testedAtMs: Date.now(), curves };
      const versions = curves.length === 0 ? saved.versions : addVersion(saved.versions, latest);
      files.write(lab, { ...saved, versions, ...(figures && { figures: { ...figures, code } }) });
    }
    const labs = measured.map(({ lab }) => lab);
    writeWholeFile(files.page, renderPage(files, impl, code, labs));
    return line`Performance: ${shownLine(relative(process.cwd(), files.page).replaceAll("\\", "/"))}`;
  });
}
