/**
 * Settings of the "go-labs" scope that several lab parts share. They follow MIT's handouts and tests from 2020 to 2026.
 */
import type { ScenarioDefinition } from "raftlab/kit";

/** MIT's tests use only these cluster sizes. */
export const GO_LABS_SERVERS = [3, 5, 7];

/**
 * The shared settings for a lab part with a service. MIT's network never duplicates a client's request.
 */
export const GO_LABS_SERVICE = { servers: GO_LABS_SERVERS, walksGoBeyond: true };

/** The reasons that a test goes beyond MIT's course. In each sentence, "it" refers to the course. */
export const BEYOND = {
  loneServer: "its clusters have at least three servers.",
  evenCluster: "its clusters have an odd number of servers.",
  kill: "it recommends that Kill stop your loops, but doesn't require it.",
  speed: "its 2020 edition doesn't test speed.",
  repeats: "its network never delivers a client's request twice.",
  deposed: "it lets a client wait at a deposed leader until the partition heals.",
  wait: "it doesn't limit how long a single client waits.",
};

/**
 * Returns a variant of a test in which the network never duplicates a clerk's request. A new request then proves that
 * the clerk is done with the previous one, as MIT's handout says, so a server only has to remember each clerk's latest
 * request.
 */
export function askedOnce(definition: ScenarioDefinition): ScenarioDefinition {
  return { ...definition, asksOnce: true, title: `${definition.title} (no duplicates)` };
}
