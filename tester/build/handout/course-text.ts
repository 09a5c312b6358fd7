/** Adapts the students' Markdown pages to their course's dialect, which is a variant of Raft's rules. */
import { dialects } from "../../protocols/protocols";
import type { Dialect } from "../../protocols/raft/dialects/dialect";

function changesOf(file: string, raft: string): Dialect["readme"] {
  return (dialects.find(({ name }) => name === raft)?.readme ?? []).filter((change) => change.file === file);
}

/** Adapts a page to a dialect of Raft. A passage that an instructor has reworded in her clone stays as it is. */
export function adaptToDialect(file: string, text: string, raft: string): string {
  return changesOf(file, raft).reduce((current, { find, replace }) => {
    const words = find.split(/\s+/).map((word) => RegExp.escape(word));
    return current.replace(new RegExp(words.join("\\s+")), () => replace);
  }, text);
}

/** Returns the dialect's rule, if ours would state it in this page, and the released text lacks those words. */
export function findUnstatedRule(file: string, text: string, raft: string): string | undefined {
  const isStated = changesOf(file, raft).every(({ replace }) => text.includes(replace));
  return isStated ? undefined : dialects.find(({ name }) => name === raft)!.rule;
}
