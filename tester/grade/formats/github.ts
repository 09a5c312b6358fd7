/** Output for GitHub Actions: a Markdown summary, and annotations on lines of code. */
import { escapeDeep, type Displayed } from "../../base/text/displayed";
import { applyStyle, joinShown, line, paragraph, shown, shownLines, type Shown } from "../../base/text/shown";
import type { Grade, LabGrade, TestGrade } from "../result";
import { itemsOf, type ScoreItem, notesOf, cut, oneLine } from "./item";
import { labTitle } from "../../report/terminal/test-lines";
import { DEFAULT_IMPL } from "../../report/run-commands";
import { extraRunName } from "../extra-runs";
import { ownPath } from "../own-paths";
import { sheetOf, sheetLines, totalInWords } from "../sheet";
import { parseFrame } from "../../engine/trace/stack-frame";

/**
 * The maximum length of a message. It keeps a summary of six lab parts under 1 MiB, as GitHub drops larger summaries.
 */
const MESSAGE_MAX = 4_000;

export function githubSummary(grade: Grade): Shown {
  const items = itemsOf(grade);
  const remarks = [...notesOf(grade), ...sheetLines(grade)];
  const rows = items.map(
    ({ name, status, ...item }) => line`| ${escapeMarkdown(name)} | ${status} | ${item.earned} | ${item.points} |`,
  );
  const lines = [
    line`## ${escapeMarkdown(grade.submission)}: ${shown(totalInWords(grade))}`,
    line``,
    ...remarks.map((each) => line`- ${escapeMarkdown(each)}`),
    line``,
    line`| test | result | points | out of |`,
    line`| ---- | ------ | -----: | -: |`,
    ...rows,
    ...items.filter(({ status }) => status !== "passed").flatMap(formatDetails),
  ];
  // Join without escaping: a heading's ## looks like a CI command, but GitHub doesn't run commands in a summary.
  return joinShown([...lines, line``], "\n");
}

/** Escapes Markdown and HTML in a text. */
function escapeMarkdown(text: string): Shown {
  return applyStyle(oneLine(text), (each) =>
    each.replace(/[\\`*_{}[\]<>()#+!|~&@:-]/g, (character) => `&#${character.codePointAt(0)};`),
  );
}

function formatDetails({ name, message }: ScoreItem): Shown[] {
  const text = cut(message, MESSAGE_MAX);
  // The fence must be longer than any run of backticks in the text.
  const fence = shown("`".repeat(Math.max(3, ...[...text.matchAll(/`+/g)].map(([ticks]) => ticks.length + 1))));
  return [line``, line`### ${escapeMarkdown(name)}`, line``, line`${fence}text`, text, fence];
}

/** @param folder the submission's folder in its repository, such as `starter` or `""` */
export function githubAnnotations(grade: Grade, folder = grade.folder ?? DEFAULT_IMPL): Shown {
  const found = escapeDeep(grade.labs).flatMap((lab) => [
    ...annotateProblems(lab, folder),
    ...lab.tests.flatMap((test) => annotateFailure(lab.lab, test, folder) ?? []),
  ]);
  const isPlain = sheetOf(grade).corrections.length === 0 && grade.worth === undefined;
  const sum = annotation("notice", { title: "Total" }, paragraph(escapeDeep(sheetLines(grade))));
  return joinShown(isPlain ? found : [...found, sum], "");
}

function annotateProblems({ lab, status, because = line``, problems }: Displayed<LabGrade>, folder: string): Shown[] {
  const title = labTitle(lab);
  if (status === "graded") return [];
  if (problems.length === 0) return [annotation("warning", { title }, because)];
  return problems.map(({ file, line, column, text }) =>
    annotation("error", { file: file && ownPath(folder, file), line, col: column, title }, text),
  );
}

function annotateFailure(lab: Shown, test: Displayed<TestGrade>, folder: string): Shown | undefined {
  const { verdict, failure, reason = line`` } = test;
  const title = line`${labTitle(lab)}: ${shown(extraRunName(test) ?? test.title)}`;
  if (verdict === "unknown") return annotation("warning", { title }, line`Unknown: ${reason}`);
  if (failure === undefined) return undefined;
  return annotation("error", { ...findThrowSite(failure.violation.frames, folder), title }, failure.message);
}

/** Returns the line in the student's code that threw, from the topmost frame with a location such as `raft.ts:12:5`. */
function findThrowSite(frames: readonly string[], folder: string): Properties {
  const place = frames.map(parseFrame).find((frame) => frame !== undefined);
  return place === undefined ? {} : { file: ownPath(folder, place.file), line: place.line, col: place.column ?? 1 };
}

type Properties = Readonly<Record<string, string | number | undefined>>;

/** Returns a workflow command. Its message is escaped, so that it can't inject another command. */
function annotation(level: "error" | "warning" | "notice", properties: Properties, message: Shown): Shown {
  const texts = Object.entries(properties)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => line`${shown(key)}=${escapeProperty(oneLine(String(value)))}`);
  return line`::${level} ${joinShown(texts, ",")}::${escapeData(message)}\n`;
}

/** Escapes a command's message as GitHub's toolkit does. */
function escapeData(text: Shown): Shown {
  return applyStyle(shownLines(text), (each) => each.replace(/%/g, "%25").replace(/\r/g, "%0D").replace(/\n/g, "%0A"));
}

function escapeProperty(text: Shown): Shown {
  return applyStyle(escapeData(text), (each) => each.replace(/:/g, "%3A").replace(/,/g, "%2C"));
}
