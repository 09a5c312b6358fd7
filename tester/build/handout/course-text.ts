/**
 * Adapts the students' Markdown pages to their course's settings (raftlab.config.ts): its limits, and its dialect,
 * which is a variant of Raft's rules.
 */
import { dialects } from "../../protocols/protocols";
import type { Settings } from "../../grade/settings";
import { withBounds } from "./quoted-limits";

/** Adapts a page to a dialect of Raft. @throws Error if a passage to replace doesn't appear exactly once */
export function adaptToDialect(file: string, text: string, raft: string): string {
  const changes = dialects.find(({ name }) => name === raft)?.readme ?? [];
  return changes
    .filter((change) => change.file === file)
    .reduce((current, { find, replace }) => {
      const words = find.split(/\s+/).map((word) => word.replace(/[.*+?^${}()|[\]\\]/g, "\\$&"));
      const place = new RegExp(words.join("\\s+"), "g");
      if (current.match(place)?.length !== 1)
        throw new Error(
          `${file} must contain this text exactly once, so that the dialect ${raft} can replace it: ${find}`,
        );
      return current.replace(place, () => replace);
    }, text);
}

/** Adapts one file of a handout. Only Markdown pages differ between courses. */
export function adaptToCourse(
  file: string,
  bytes: Buffer,
  { bounds, raft }: Pick<Settings, "bounds" | "raft">,
): Buffer {
  if (!file.endsWith(".md")) return bytes;
  return Buffer.from(withBounds(file, adaptToDialect(file, bytes.toString("utf8"), raft), bounds));
}
