/** Downloads and uploads in the test's own process, with given points in place of a grading. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CLASS_FILE, parseClassFile, type ClassFile } from "../grade/platforms/downloaded/class-file";
import { cellsNamed, withConsent } from "./consent";
import { downloadClass, type DownloadResult } from "./download";
import { withService } from "./open-service";
import { pageName } from "./page-name";
import { isAskable, planUpload, type Result, type Decision } from "./plan";
import { cautionLines, planLines } from "./plan-text";
import { SentLog } from "./sent-log";
import { uploadMarks, readCells } from "./upload";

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

/** @param points by folder. A submission without any has no grade yet. @param remark ends each page */
export function resultsOf(out: string, points: Readonly<Record<string, number>>, isFinal = true, remark = ""): Graded {
  const { students, maximum } = classIn(out);
  const resultOf = (facts: ClassFile["students"][number]): Result => {
    const { folder = "" } = facts;
    if (!(folder in points)) return { facts, isWithheld: facts.version !== "" };
    const html = pageFor(folder, points[folder]) + remark;
    const page = { name: pageName({ points: points[folder], maximum, isAdjusted: false }, html), read: () => html };
    return {
      facts,
      submission: folder,
      mark: { points: points[folder], isFinal, page, comment: "Your grade", explain: () => ["regraded"] },
    };
  };
  return { out, results: new Map(students.map((student) => [student.user, resultOf(student)])) };
}

export interface Answers {
  /** Runs between the plan and the first write. */
  whileAsking?: (() => void) | undefined;
  /** Whether the instructor gives the second answer. */
  agrees?: boolean;
  replace?: string[];
}

/** @returns the first plan, also in `lines`, and what became of the grades that were sent */
export function upload(
  url: string,
  { out, results }: Graded,
  { whileAsking, agrees = false, replace = [] }: Answers = {},
): Promise<{ plan: Decision[]; lines: string[]; outcomes: Decision[]; cautions: string[] }> {
  return withService(url, QUICK, async (session) => {
    const { assignment } = session.service;
    const log = new SentLog(out);
    const cells = await readCells(session, log, () => undefined);
    const unasked = { assignment, results, log };
    const typed = withConsent(
      unasked,
      replace.flatMap((name) => cellsNamed(name, cells, unasked)),
    );
    const plan = planUpload(cells, typed);
    const lines = planLines(plan, typed, Date.parse("2027-01-01"));
    const context = withConsent(typed, agrees ? plan.filter(isAskable).map(({ cell }) => cell) : []);
    const final = planUpload(cells, context);
    whileAsking?.();
    const outcomes = await uploadMarks(session, final, context, () => undefined);
    return { plan, lines, outcomes, cautions: cautionLines(final, assignment) };
  });
}

export function readSettings(url: string): Promise<{ obstacles: string[]; cautions: string[] }> {
  return withService(url, QUICK, ({ service }) => Promise.resolve(service.assignment));
}

/** Returns each decision's reason, or else its kind, by the student's login or name. */
export function inWords(decisions: readonly Decision[]): Record<string, string> {
  const keyOf = ({ cell: { name, login } }: Decision): string => login.replace(/@.*/, "") || name;
  const wordsOf = (each: Decision): string =>
    "why" in each ? each.why : each.kind === "needs consent" ? `needs consent: ${each.objection}` : each.kind;
  return Object.fromEntries(decisions.map((decision) => [keyOf(decision), wordsOf(decision)]));
}
