import { readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { kitRoot } from "../../../tester/base/kit-root";
import type { SourceFile, Sources } from "../../programs/change";

/** A stub in the starter: a method that contains a call like `todo("2b", "Raft.start")`. */
interface Gap {
  file: SourceFile;
  className: string;
  /** The method's name, or `constructor`. */
  member: string;
  /** The method's source text in the starter. */
  text: string;
}

/** The reference with one of the starter's stubs left in, like the submission of a student who didn't finish. */
export interface Unfinished {
  name: string;
  sources: Sources;
}

function starterText(file: SourceFile): string {
  return readFileSync(join(kitRoot(), "starter", file), "utf8");
}

export const starter: Sources = {
  "raft.ts": starterText("raft.ts"),
  "server.ts": starterText("server.ts"),
  "client.ts": starterText("client.ts"),
};

function membersOf(
  text: string,
): { className: string; member: string; node: ts.ClassElement; source: ts.SourceFile }[] {
  const source = ts.createSourceFile("source.ts", text, ts.ScriptTarget.ES2022);
  return source.statements.filter(ts.isClassDeclaration).flatMap((declared) =>
    declared.members.map((node) => ({
      className: declared.name!.text,
      node,
      source,
      member: ts.isConstructorDeclaration(node) ? "constructor" : (node.name?.getText(source) ?? ""),
    })),
  );
}

function gapsIn(file: SourceFile): Gap[] {
  return membersOf(starter[file])
    .map(({ className, member, node, source }) => ({ file, className, member, text: node.getText(source) }))
    .filter(({ text }) => text.includes("todo("));
}

/** Replaces a method with the starter's stub. Returns `undefined` if the reference has no such method. */
function reopened(sources: Sources, { file, className, member, text }: Gap): Sources | undefined {
  const whole = sources[file];
  const found = membersOf(whole).find((own) => own.className === className && own.member === member);
  if (found === undefined) return undefined;
  const { node, source } = found;
  const changed = whole.slice(0, node.getStart(source)) + text + whole.slice(node.getEnd());
  const hasImport = /^import \{[^}]*\btodo\b/m.test(changed);
  return { ...sources, [file]: hasImport ? changed : `import { todo } from "raftlab";\n${changed}` };
}

/** Returns programs in which one method or one whole file is still the starter's version. */
export function unfinished(reference: Sources): Unfinished[] {
  const files = Object.keys(starter) as SourceFile[];
  const gaps = files.flatMap(gapsIn).flatMap((gap): Unfinished[] => {
    const sources = reopened(reference, gap);
    return sources === undefined ? [] : [{ name: `without-${gap.className}-${gap.member}`.toLowerCase(), sources }];
  });
  const wholeFiles = files.map((file): Unfinished => ({
    name: `without-${file.slice(0, -".ts".length)}`,
    sources: { ...reference, [file]: starter[file] },
  }));
  return [...gaps, ...wholeFiles];
}
