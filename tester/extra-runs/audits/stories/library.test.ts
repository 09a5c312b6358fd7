import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../base/kit-root";
import { sourcesUnder } from "../../../dev/import-rules";
import { checkEdits, STORIES, storyNamed } from "./library";

const RELEASED =
  `loss silence second-reign second-candidacy old-messages old-requests caught-up half-caught-up long-outage
  slow-service late-rival late-answers stalls stale-growth stale-compaction stale-installation stale-overtaking stale-restart
  stale-campaign stale-deposal stale-reelection lost-growth lost-compaction lost-installation lost-overtaking lost-restart
  lost-campaign lost-deposal lost-reelection lost-messages doubled-messages lost-requests late-replies echoed-requests
  returning-leader absent-follower absent-leader reboot bare-snapshot`.split(/\s+/);

test.each(RELEASED)("a released token with %s still parses", (name) => {
  expect(() => checkEdits(`q9.7.${name}.loss`)).not.toThrow();
});

test.each(["second-rain", "constructor"])("a token with the unknown story %s is refused", (name) => {
  expect(() => checkEdits(`f3,q9.7.loss.${name}`)).toThrow(`"${name}" isn't a part of an extra run`);
});

test.each(["name", "summary"] as const)("each story has its own %s", (field) => {
  expect(new Set(STORIES.map((story) => story[field])).size).toBe(STORIES.length);
});

test("an audit or a stall plays each story", () => {
  const following = STORIES.flatMap(({ audits = {} }) => Object.values(audits).flat(2)).map(storyNamed);
  const unplayed = STORIES.filter((story) => !(story.audits ?? story.stalls) && !following.includes(story));
  expect(unplayed.map(({ name }) => name)).toEqual(["stall-snapshots", "stall-waiters", "stalls", "stall-sweep"]);
});

test("every probability has a name", () => {
  const hasNumber = (file: string) => /\.chance\([^)]*\d_?000/.test(readFileSync(join(kitRoot(), file), "utf8"));
  expect(sourcesUnder(kitRoot(), "tester/extra-runs").filter(hasNumber)).toEqual([]);
});
