/** Looks up stories by the names that they have in replay tokens. */
import { filterEdits, parseEdits } from "../../../engine/trace/edit";
import { RETIRED } from "../../versions";
import * as listed from "./list";
import { createStallStories } from "./stalls/stalls";
import type { Story } from "./story";

/** Sorted, because bundlers order a module's exports differently. */
const LISTED: readonly Story[] = Object.values(listed)
  .flat()
  .sort((a, b) => (a.name < b.name ? -1 : 1));

export const STORIES: readonly Story[] = [...LISTED, ...createStallStories(LISTED)];

/** Stands in for a story that is gone, so that old results can still be shown. It is never played. */
const RETIRED_STORY: Story = { name: "", summary: "injected further faults", play: () => Promise.resolve() };

/** @throws Error if no release has had such a story */
export function storyNamed(name: string): Story {
  const story = RETIRED.has(name) ? RETIRED_STORY : STORIES.find((each) => each.name === name);
  if (story === undefined) throw new Error(`"${name}" isn't a part of an extra run: copy the whole token again`);
  return story;
}

/** @throws Error if a token's edits are malformed, or name an unknown story */
export function checkEdits(text: string): void {
  for (const { names } of filterEdits(parseEdits(text), "continuation")) names.forEach(storyNamed);
}
