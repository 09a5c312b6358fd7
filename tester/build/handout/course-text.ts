/** What students read, with the limits and the rules of their course (raftlab.config.ts). */
import { dialects } from "../../protocols/protocols";
import type { Settings } from "../../grade/settings";
import { withBounds } from "./promises";

/** A text of a handout for a course with these rules of Raft. @throws Error where the text lacks what should change */
export function withRules(file: string, text: string, raft: string): string {
  const changes = dialects.find(({ name }) => name === raft)?.handout ?? [];
  return changes
    .filter((change) => change.file === file)
    .reduce((now, { find, replace }) => {
      const words = find.split(/\s+/).map((word) => word.replace(/[.*+?^${}()|[\]\\]/g, "\\$&"));
      const place = new RegExp(words.join("\\s+"), "g");
      if (now.match(place)?.length !== 1)
        throw new Error(
          `${file} must contain this text exactly once, so that the dialect ${raft} can replace it: ${find}`,
        );
      return now.replace(place, () => replace);
    }, text);
}

/** One file of a handout. Only texts that people read differ from course to course. */
export function forCourse(file: string, bytes: Buffer, { bounds, raft }: Pick<Settings, "bounds" | "raft">): Buffer {
  if (!file.endsWith(".md")) return bytes;
  return Buffer.from(withBounds(file, withRules(file, bytes.toString("utf8"), raft), bounds));
}
