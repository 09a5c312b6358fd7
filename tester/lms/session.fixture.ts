/** Downloads and uploads in the test's own process, with given points in place of a grading. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CLASS_FILE, parseClassFile, type ClassFile } from "../grade/platforms/downloaded/class-file";
import { downloadClass, type DownloadResult } from "./download";
import { withService } from "./open-service";
import { pageName } from "./page-name";
import { planUpload, type Result, type Decision } from "./plan";
import { cautionLines } from "./plan-text";
import { SentLog } from "./sent-log";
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

/** A graded folder, as `upload` reads it. */
export interface Graded {
  out: string;
  results: ReadonlyMap<string, Result>;
}

/** @param points by folder. A submission without any has no grade yet. */
export function resultsOf(out: string, points: Readonly<Record<string, number>>, isFinal = true): Graded {
  const { students, maximum } = classIn(out);
  const resultOf = (facts: ClassFile["students"][number]): Result => {
    const { folder = "" } = facts;
    if (!(folder in points)) return { facts, isWithheld: facts.version !== "" };
    const html = pageFor(folder, points[folder]);
    const page = { name: pageName({ points: points[folder], maximum, isAdjusted: false }, html), read: () => html };
    return { facts, submission: folder, mark: { points: points[folder], isFinal, page, comment: "Your grade" } };
  };
  return { out, results: new Map(students.map((student) => [student.user, resultOf(student)])) };
}

/** @param whileAsking runs between the plan and the first write */
export function upload(
  url: string,
  { out, results }: Graded,
  whileAsking?: () => void,
): Promise<{ plan: Decision[]; outcomes: Decision[]; cautions: string[] }> {
  return withService(url, QUICK, async (session) => {
    const { assignment } = session.service;
    const context = { assignment, results, log: new SentLog(out) };
    const plan = planUpload(await session.service.listCells(() => undefined), context);
    whileAsking?.();
    const outcomes = await uploadMarks(session, plan, context, () => undefined);
    return { plan, outcomes, cautions: cautionLines(plan, assignment) };
  });
}

export function readSettings(url: string): Promise<{ obstacles: string[]; cautions: string[] }> {
  return withService(url, QUICK, ({ service }) => Promise.resolve(service.assignment));
}

/** Returns each decision's reason, or else its kind, by the student's login or name. */
export function inWords(decisions: readonly Decision[]): Record<string, string> {
  const keyOf = ({ cell: { name, login } }: Decision): string => login.replace(/@.*/, "") || name;
  return Object.fromEntries(
    decisions.map((decision) => [keyOf(decision), "why" in decision ? decision.why : decision.kind]),
  );
}
