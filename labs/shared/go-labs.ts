/** What the scope "go-labs" of several lab parts has in common. It follows MIT's handouts and tests of 2020 to 2026. */
import type { ScenarioDefinition } from "raftlab/kit";

/** The course has only clusters of these sizes. */
export const GO_LABS_SERVERS = [3, 5, 7];

/** The scope of a service's lab part, before it names any tests. The course's network never repeats a client's request. */
export const GO_LABS_SERVICE = { servers: GO_LABS_SERVERS, walksGoBeyond: true };

/** Why a test goes beyond the course. */
export const BEYOND = {
  loneServer: "its clusters have at least three servers.",
  evenCluster: "its clusters have an odd number of servers.",
  kill: "it advises that Kill ends your loops, but doesn't demand it.",
  speed: "the edition of 2020 has no limit on speed.",
  repeats: "its network never delivers a client's request twice.",
  deposed: "it lets a client wait at a deposed leader until the partition heals.",
  wait: "it sets no limit on one client's wait.",
};

/**
 * Returns the same test on a network that never repeats a clerk's request. There a request shows that the clerk is done with
 * the one before, as the handout says. So a server may remember only the latest.
 * @param grade its number of seeds for a grade
 */
export function askedOnce(story: ScenarioDefinition, grade: number): ScenarioDefinition {
  return { ...story, asksOnce: true, grade, title: `${story.title} (no repeats)` };
}
