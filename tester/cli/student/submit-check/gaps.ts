import ts from "typescript";
import type { SubmittedFile } from "../../../grade/candidate/submission";

/** A `todo` call that remains in a submission. */
export interface RemainingGap {
  lab: string;
  /** The unwritten function, such as `Raft.start`. */
  what: string;
  file: string;
  line: number;
}

/** Returns a file's `todo` calls with two string arguments, in source order. Ignores comments and strings. */
function gapsOf({ name, text }: SubmittedFile): RemainingGap[] {
  const source = ts.createSourceFile(name, text, ts.ScriptTarget.ES2022);
  const gaps: RemainingGap[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isCallExpression(node) && ts.isIdentifier(node.expression) && node.expression.text === "todo") {
      const [lab, what] = node.arguments;
      if (lab !== undefined && ts.isStringLiteralLike(lab) && what !== undefined && ts.isStringLiteralLike(what)) {
        const { line } = source.getLineAndCharacterOfPosition(node.getStart(source));
        gaps.push({ lab: lab.text.toLowerCase(), what: what.text, file: name, line: line + 1 });
      }
    }
    ts.forEachChild(node, visit);
  };
  visit(source);
  return gaps;
}

export function gapsIn(files: readonly SubmittedFile[]): RemainingGap[] {
  return files.filter(({ name }) => !name.endsWith(".json")).flatMap(gapsOf);
}
