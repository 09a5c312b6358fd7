/** Downloads and uploads in the test's own process, with given points in place of a grading. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CLASS_FILE, parseClassFile, type ClassFile } from "../grade/platforms/downloaded/class-file";
import { downloadClass, type DownloadResult } from "./download";
import { withService } from "./open-service";
import { pageName } from "./page-name";
import { planUpload, type Result, type Step } from "./plan";
import { uploadMarks } from "./upload";

export const TOKEN = "7~ThisTokenMustStaySecret";

const QUICK = { token: TOKEN, pauseMs: 0 };

/** Returns a function that names a new folder. The folders are removed after the suite. */
export function scratchFolders(): () => string {
  const scratch = mkdtempSync(join(tmpdir(), "lms-"));
  afterAll(() => rmSync(scratch, { recursive: true }));
  return () => join(mkdtempSync(join(scratch, "case-")), "class");
}

export function download(url: string, out: string): Promise<DownloadResult> {
  return withService(url, QUICK, (session) => downloadClass(session, out, () => () => undefined));
}

export function classIn(out: string): ClassFile {
  return parseClassFile(readFileSync(join(out, CLASS_FILE), "utf8"), CLASS_FILE);
}

export function pageFor(name: string, points: number): string {
  return `<h1>${name}</h1>${points}`;
}

/** @param points by folder. A submission without any has no grade yet. */
export function resultsOf(out: string, points: Readonly<Record<string, number>>, isFinal = true): Map<string, Result> {
  return new Map(
    classIn(out).students.map(({ user, version, folder = "" }): [string, Result] => {
      if (!(folder in points)) return [user, { version, isWithheld: version !== "" }];
      const html = pageFor(folder, points[folder]);
      const page = { name: pageName(points[folder], html), read: () => html };
      return [user, { version, mark: { points: points[folder], isFinal, page, comment: "Your grade" } }];
    }),
  );
}

/** @param whileAsking runs between the plan and the first write */
export function upload(
  url: string,
  results: ReadonlyMap<string, Result>,
  whileAsking?: () => void,
): Promise<{ plan: Step[]; outcomes: Step[] }> {
  return withService(url, QUICK, async (session) => {
    const plan = planUpload(await session.service.listCells(() => undefined), results, session.service.assignment);
    whileAsking?.();
    return { plan, outcomes: await uploadMarks(session, plan, results, () => undefined) };
  });
}

export function readSettings(url: string): Promise<{ obstacles: string[]; cautions: string[] }> {
  return withService(url, QUICK, ({ service }) => Promise.resolve(service.assignment));
}

/** Returns each step's reason, or else its kind, by the student's login or name. */
export function inWords(steps: readonly Step[]): Record<string, string> {
  const keyOf = ({ cell: { name } }: Step): string => /\(([^@)]*)/.exec(name)?.[1] ?? name;
  return Object.fromEntries(steps.map((step) => [keyOf(step), "why" in step ? step.why : step.kind]));
}
