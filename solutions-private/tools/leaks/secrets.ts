/** Collects the material in solutions-private that must not reach students. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { kitRoot } from "../../../tester/base/kit-root";
import { allMutants, allVariants } from "../../programs/bank";
import { membersBank } from "../../programs/members/bank";
import { stepPrograms } from "../../programs/steps/steps";
import type { Secrets, FileText } from "./search";

/** Names from Figures 2 and 13 of the paper. Every Raft uses them, so they aren't secret. */
const FIGURES = new Set(
  ["currentTerm", "votedFor", "commitIndex", "lastApplied", "nextIndex", "matchIndex"].concat([
    "lastIncludedIndex",
    "lastIncludedTerm",
    "installSnapshot",
    "leaderCommit",
  ]),
);

function textAt(path: string): FileText {
  return { path, text: readFileSync(join(kitRoot(), path), "utf8") };
}

function textsUnder(folder: string): FileText[] {
  const entries = readdirSync(join(kitRoot(), folder), { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile());
  return files.map(({ parentPath, name }) => textAt(join(parentPath, name).slice(kitRoot().length + 1)));
}

/** Returns the reference's private method and field names. Single words are skipped, because they are too common. */
function privateNamesIn(texts: readonly FileText[], shared: readonly FileText[]): string[] {
  const names = new Set<string>();
  for (const { path, text } of texts) {
    const visit = (node: ts.Node): void => {
      const isOwn = ts.isMethodDeclaration(node) || ts.isFunctionDeclaration(node) || ts.isPropertyDeclaration(node);
      if (isOwn && node.name !== undefined && ts.isIdentifier(node.name)) names.add(node.name.text);
      ts.forEachChild(node, visit);
    };
    visit(ts.createSourceFile(path, text, ts.ScriptTarget.Latest));
  }
  const isShared = (name: string) => shared.some(({ text }) => new RegExp(`\\b${name}\\b`).test(text));
  return [...names].filter((name) => /[a-z][A-Z]/.test(name) && !FIGURES.has(name) && !isShared(name));
}

export function secrets(): Secrets {
  const shared = ["starter/raft.ts", "starter/server.ts", "starter/client.ts", "tester/api.ts"]
    .concat(["tester/protocols/raft/replica.ts", "docs/students/interface.md"])
    .map(textAt)
    .concat(textsUnder("starter/versioned"));
  const isGiven = ({ text }: FileText): boolean => shared.some((each) => each.text === text);
  const reference = textsUnder("solutions-private/reference");
  const whole = ["variants", "members"]
    .flatMap((folder) => textsUnder(`solutions-private/programs/${folder}`))
    .filter(({ path }) => path.endsWith("/raft.ts"));
  const unfinished = stepPrograms().flatMap(({ before, after, mistakes }) => [before, after, ...mistakes]);
  const banked = [...allMutants, ...allVariants, ...membersBank.mutants, ...membersBank.variants, ...unfinished];
  const sentences = [...allMutants, ...membersBank.mutants].flatMap(({ sin, indistinguishable }) => [
    sin,
    indistinguishable ?? "",
  ]);
  const changes = [
    ...new Set(banked.flatMap(({ changes }) => changes.flatMap(({ find, replace }) => [find, replace]))),
  ];
  return {
    programs: [
      ...reference,
      ...textsUnder("solutions-private/versioned"),
      ...textsUnder("solutions-private/members"),
      ...whole,
      ...changes.map((text) => ({ path: "a change", text })),
    ],
    snippets: [...changes, ...sentences, ...allVariants.map(({ way }) => way)],
    // One-word names, such as prevote and outbox, are common terms and reveal nothing.
    words: [
      ...banked.map(({ name }) => name).filter((name) => name.includes("-")),
      ...privateNamesIn(reference, shared),
    ],
    files: textsUnder("solutions-private").filter((file) => !isGiven(file)),
    shared,
  };
}
