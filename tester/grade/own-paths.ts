/**
 * Rewrites the paths and replay commands in a stored failure message for one student's folder. Stored messages always
 * say starter/, so that identical programs can share them.
 *
 * Paths and commands, on the student's page and on the platforms, name the folder that holds the files in her
 * repository. Loose TypeScript files count as being in starter/, even if a zip wraps them in a folder. In a language
 * with packages, a loose file counts as being in its package's folder.
 */
import { DEFAULT_IMPL, implOption, REPLAY_FIRST, WHERE_TO_RUN, withoutFetching } from "../report/run-commands";
import type { Grade, LabGrade, TestGrade, Failure } from "./result";
import { HIDDEN_TOKEN } from "./hidden";

type StoredText = Pick<Failure, "message" | "token">;

export function ownPath(folder: string, file: string): string {
  return ["", "."].includes(folder) ? file : `${folder}/${file}`;
}

/** Moves the source locations in a text to `folder`. */
export function rewritePaths(text: string, folder = DEFAULT_IMPL): string {
  return withoutFetching(text).replace(/(?<=^|[\s(])starter\/(?=\S+:\d)/g, () => ownPath(folder, ""));
}

/** A stored message ends in a paragraph with its replay command, unless its run is withheld. */
export function splitMessage({ message, token }: StoredText): { report: string; command?: string } {
  const paragraphs = message.split("\n\n");
  if (token === HIDDEN_TOKEN || paragraphs.length === 1) return { report: message };
  return { report: paragraphs.slice(0, -1).join("\n\n"), command: paragraphs.at(-1)! };
}

function rewriteMessage(failure: StoredText, folder = DEFAULT_IMPL): string {
  const { report, command } = splitMessage(failure);
  if (command === undefined) return rewritePaths(report, folder);
  return `${rewritePaths(report, folder)}\n\n  ${REPLAY_FIRST}\n  ${WHERE_TO_RUN}\n${withoutFetching(command)}${implOption(folder)}`;
}

export function withOwnPaths(grade: Grade): Grade {
  const ownTest = ({ failure, ...test }: TestGrade): TestGrade => ({
    ...test,
    failure: failure && { ...failure, message: rewriteMessage(failure, grade.folder) },
  });
  const ownLab = (lab: LabGrade): LabGrade => ({ ...lab, tests: lab.tests.map(ownTest) });
  return { ...grade, labs: grade.labs.map(ownLab), preview: grade.preview?.map(ownLab) };
}
