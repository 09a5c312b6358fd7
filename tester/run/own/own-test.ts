/** Makes a test from the script of an own scenario, and turns a mistake in it into a run without a verdict. */
import { format } from "node:util";
import { sha256 } from "../../base/platform/sha256";
import { addOwnTest } from "../../course/own-scenario";
import { cardOf } from "../../course/registry";
import type { OwnScript, Scenario, ScenarioContext } from "../../course/scenario";
import type { ClusterEngine } from "../../engine/cluster/cluster";
import type { RunReply, RunRequest } from "../child/child-messages";
import { unfinished } from "../child/runaway";
import { checkedStage } from "./checked-stage";
import { definitionIn, mistakeOf, STANDS_STILL } from "./script";

/** A story without an end must stop before its run takes too much CPU time, which would count against the servers. */
const STORY_MAX_MINUTES = 5;
const WAITS_AT_ONCE_MAX = 10_000;
const ENDLESS = `The story hasn't ended after ${STORY_MAX_MINUTES} minutes of virtual time, which is the limit.`;

/** Plays the story. What it prints becomes a step, so that it stands in the failure and on the timeline. */
async function play(script: OwnScript, stage: ScenarioContext): Promise<void> {
  const { cluster } = stage;
  const print = (...values: unknown[]): void => cluster.step(format(...values));
  // The error is made at each wait, so that its stack names the last one.
  let endless = new Error(ENDLESS);
  const isOverdue = new Promise((_, reject) => {
    (cluster as ClusterEngine).sim.after(STORY_MAX_MINUTES * 60_000_000, () => reject(endless));
  });
  const { body } = definitionIn(script, { nowUs: () => cluster.nowUs, print });
  let instant = { atUs: -1, waits: 0 };
  const waits = (): void => {
    endless = new Error(ENDLESS);
    if (instant.atUs !== cluster.nowUs) instant = { atUs: cluster.nowUs, waits: 0 };
    if (++instant.waits > WAITS_AT_ONCE_MAX) throw new Error(STANDS_STILL);
  };
  await Promise.race([body(checkedStage(stage, waits)), isOverdue]);
}

/**
 * Returns the test, and makes it known under its name.
 * @param noticed hears what the story throws, unless edits have taken pieces out of it
 * @throws UsageError if the file has a mistake
 */
export function loadOwnTest(lab: string, name: string, script: OwnScript, noticed?: (thrown: unknown) => void) {
  try {
    const definition: Partial<Scenario> = definitionIn(script, { nowUs: () => 0, print: () => undefined });
    const carried = cardOf(lab, name);
    if (carried.service?.hasGroups && definition.groups === undefined)
      throw new Error(
        `A scenario of Lab ${lab.toUpperCase()} needs the setting groups. See docs/students/own-tests.md.`,
      );
    const body: Scenario["body"] = (stage) =>
      play(script, stage).catch((thrown: unknown) => {
        if (!(stage.cluster as ClusterEngine).edits.changesScenario) noticed?.(thrown);
        throw mistakeOf(thrown, script);
      });
    const laws = [...(carried.laws ?? []), ...(definition.laws ?? [])];
    // Nothing is added to the story that its author wrote: the laws of its own may hold only there.
    const own = { laws, abilities: undefined, points: 0, body, script };
    return addOwnTest({ ...(definition as Scenario), ...carried, ...own });
  } catch (thrown) {
    throw mistakeOf(thrown, script);
  }
}

/** Does a run of an own scenario in a child process. A broken law counts for more than what the story throws after it. */
export async function performOwn(
  script: OwnScript,
  request: RunRequest,
  perform: () => Promise<RunReply>,
): Promise<RunReply> {
  const mistakes: unknown[] = [];
  const noticed = (thrown: unknown): void => void mistakes.push(thrown);
  // A part of the story that nobody waits for may throw too.
  process.on("uncaughtException", noticed);
  let reply: RunReply | undefined;
  try {
    loadOwnTest(request.lab, request.scenario, script, noticed);
    reply = await perform();
  } catch (thrown) {
    noticed(thrown);
  }
  await new Promise((resolve) => setImmediate(resolve));
  process.off("uncaughtException", noticed);
  if (reply !== undefined && (mistakes.length === 0 || reply.outcome.verdict !== "pass")) return reply;
  const { message: reason } = mistakeOf(mistakes[0], script);
  return { outcome: { ...unfinished(request, "unknown"), traceHash: sha256([]), reason } };
}
