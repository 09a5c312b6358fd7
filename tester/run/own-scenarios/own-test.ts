/**
 * Turns a scenario that a student has written (an "own test") into a test. A mistake in the script results in a run
 * with no verdict.
 *
 * The script comes with each request, and is evaluated anew without `Math.random`, `Date` or real timers. So its token
 * replays the run, as long as the file is there. The run checks for mistakes that would pass silently or blame the
 * wrong code: a missing `await`, a nonexistent server, an endless loop. It isn't audited, because its own laws may hold
 * only for its own script.
 */
import { format } from "node:util";
import { sha256 } from "../../base/platform/sha256";
import { addOwnTest } from "../../course/own-scenario";
import { inheritedFields } from "../../course/registry";
import type { OwnScript, Scenario, ScenarioContext } from "../../course/scenario";
import { engineOf } from "../../engine/cluster/cluster";
import type { RunReply, RunRequest } from "../child/child-messages";
import { makeUnfinishedOutcome } from "../child/runaway";
import type { RunOutcome } from "../outcome";
import { withArgumentChecks } from "./checked-context";
import { evaluateScenario, toCodeMistake, ENDLESS_LOOP_MESSAGE } from "./script";

/** An endless scenario must stop before the run hits the CPU limit, which would be blamed on the servers. */
const SCENARIO_MAX_MINUTES = 5;
const WAITS_AT_ONCE_MAX = 10_000;
const ENDLESS = `The scenario hasn't finished after ${SCENARIO_MAX_MINUTES} minutes of virtual time, which is the limit.`;

/** The most prints of one run that the terminal shows. The timeline has all. */
const PRINTS_MAX = 500;

interface OwnTestListener {
  /** Receives what the scenario throws, unless edits have removed parts of it. */
  onError(thrown: unknown): void;
  /** Called whenever the scenario starts, with the list that will collect its prints. */
  onStart(printed: readonly string[]): void;
}

/**
 * Plays the scenario. Each console print is added to `printed`. It also becomes a phase (`cluster.step`), so that it
 * appears on the timeline.
 */
async function play(script: OwnScript, context: ScenarioContext, printed: string[]): Promise<void> {
  const cluster = engineOf(context.cluster);
  const print = (...values: unknown[]): void => {
    const text = format(...values);
    const before = cluster.events?.at(-1);
    cluster.step(text);
    // A scenario goes on briefly after its run has failed. The trace takes nothing from then on, and neither does this.
    if (cluster.events?.at(-1) !== before) printed.push(text);
  };
  // The error is recreated at each wait, so that its stack points to the most recent wait.
  let endless = new Error(ENDLESS);
  const timeout = new Promise((_, reject) => {
    cluster.sim.after(SCENARIO_MAX_MINUTES * 60_000_000, () => reject(endless));
  });
  const { body } = evaluateScenario(script, { nowUs: () => cluster.nowUs, print });
  let instant = { atUs: -1, waits: 0 };
  const onWait = (): void => {
    endless = new Error(ENDLESS);
    if (instant.atUs !== cluster.nowUs) instant = { atUs: cluster.nowUs, waits: 0 };
    if (++instant.waits > WAITS_AT_ONCE_MAX) throw new Error(ENDLESS_LOOP_MESSAGE);
  };
  await Promise.race([body(withArgumentChecks(context, onWait)), timeout]);
}

/**
 * Loads a student's test, registers it under its name, and returns it.
 *
 * @throws UsageError if the file is invalid
 */
export function loadOwnTest(lab: string, name: string, script: OwnScript, listener?: OwnTestListener) {
  try {
    const definition: Partial<Scenario> = evaluateScenario(script, { nowUs: () => 0, print: () => undefined });
    const inherited = inheritedFields(lab, name);
    if (inherited.service?.hasGroups && definition.groups === undefined)
      throw new Error(
        `A scenario of Lab ${lab.toUpperCase()} needs the "groups" setting. See docs/students/own-service-tests.md.`,
      );
    const body: Scenario["body"] = (context) => {
      const printed: string[] = [];
      listener?.onStart(printed);
      return play(script, context, printed).catch((thrown: unknown) => {
        listener?.onError(thrown);
        throw toCodeMistake(thrown, script);
      });
    };
    const laws = [...(inherited.laws ?? []), ...(definition.laws ?? [])];
    // No audits or walks are added, because the author's own laws may hold only in the scenario as written.
    const overrides = { laws, abilities: undefined, points: 0, body, script };
    return addOwnTest({ ...(definition as Scenario), ...inherited, ...overrides });
  } catch (thrown) {
    throw toCodeMistake(thrown, script);
  }
}

/**
 * Executes a student's scenario in a child process. A broken law takes precedence over a later exception in the
 * scenario.
 */
export async function handleOwnRequest(
  script: OwnScript,
  request: RunRequest,
  perform: () => Promise<RunReply>,
): Promise<RunReply> {
  const mistakes: unknown[] = [];
  const onError = (thrown: unknown): void => void mistakes.push(thrown);
  // Also catch exceptions from promises that the scenario doesn't await.
  process.on("uncaughtException", onError);
  let reply: RunReply | undefined;
  // A failed run is played again to confirm it, so only the last play's prints count.
  let printed: readonly string[] = [];
  try {
    loadOwnTest(request.lab, request.scenario, script, { onError, onStart: (list) => (printed = list) });
    reply = await perform();
  } catch (thrown) {
    onError(thrown);
  }
  await new Promise((resolve) => setImmediate(resolve));
  process.off("uncaughtException", onError);
  if (reply !== undefined && (mistakes.length === 0 || reply.outcome.verdict !== "pass"))
    return { ...reply, outcome: withPrints(reply.outcome, printed) };
  const { message: reason } = toCodeMistake(mistakes[0], script);
  const outcome = { ...makeUnfinishedOutcome(request, "unknown"), traceHash: sha256([]), reason };
  return { outcome: withPrints(outcome, printed) };
}

function withPrints(outcome: RunOutcome, all: readonly string[]): RunOutcome {
  if (all.length === 0) return outcome;
  const rest = all.length > PRINTS_MAX ? [`… and ${all.length - PRINTS_MAX} more`] : [];
  return { ...outcome, printed: [...all.slice(0, PRINTS_MAX), ...rest] };
}
