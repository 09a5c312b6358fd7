/**
 * Defines a story: a scripted sequence of faults that checks one property, using none of the program's fields
 * (docs/internals/search.md#stories). Stories are played by audits, the extra runs that replay a passing run up to some
 * event and continue from there.
 *
 * A story can start in any state. It aims its faults using only what every program exposes: who claims to lead, what is
 * applied and saved, and who exchanges messages. Its choices depend on neither the event's number nor the scope, so a
 * token names one run under every scope.
 *
 * To be fair, a story restarts a server only if the test does so itself, if its lab part sets `search.mayCrash`, or in
 * the power cut of one group in Lab 5. It repeats a client's request only if the test, the scope and the service allow
 * that. The request goes only to its original server, because that is all that a network can do.
 */
import type { NodeId } from "../../../engine/trace/event";
import type { Goal } from "../../../laws/goals/goal";
import type { Family } from "../../../score/families";
import type { Feature, TestTraits, Subject } from "../../../course/traits";
import type { ScriptContext } from "../../scripting/script-context";

export interface Story {
  /** Its name in tokens. */
  name: string;
  /**
   * What the tester does, completing a sentence that starts with "The tester". The trace records it, so it must be
   * unique.
   */
  summary: string;
  /**
   * The family of faults that a failed audit counts against in the score. A story that only exposes the damage of
   * earlier ones has none.
   */
  family?: Family;
  /** The story fits only tests that have all of these features. */
  needs?: readonly Feature[];
  /** The smallest cluster that it fits. The default is 3, in which a majority can leave a server out. */
  serversMin?: number;
  /** An audit is repeated until it reaches these. Only what happens while the story plays counts. */
  goals?: readonly Goal[];
  /**
   * The audits that start with this story. Each lists the stories that follow it, of which the last demands progress.
   */
  audits?: Partial<Record<Subject, readonly (readonly string[])[]>>;
  /**
   * The cluster size that each audit prefers. The default is 3, which is cheapest, and in which one server can do the
   * most harm.
   */
  sizes?: readonly number[];
  /** Its audits prefer tests with this feature. */
  prefers?: Feature;
  /**
   * Whether a lab part skips its audits if a part that it depends on suits the story at least as well. By default, it
   * then repeats the first one.
   */
  isBasic?: true;
  /**
   * How many rounds it gets in an audit with random stalls (delays of single threads). An exhaustive audit plays it for
   * as many rounds as the program needs.
   */
  stalls?: Partial<Record<Subject | `${Subject} with snapshots`, number>>;
  /**
   * Whether it starts amid the faults of the story before it. By default, those end, and the servers elect a leader
   * first.
   */
  keepsFaults?: true;
  /** Plays the story. Faults may remain in place at the end. */
  play: (context: ScriptContext, leader: NodeId) => Promise<unknown>;
}

export const SERVERS_MIN = 3;

export function fits({ needs = [], serversMin = SERVERS_MIN }: Story, traits: TestTraits): boolean {
  return traits.servers >= serversMin && needs.every((feature) => traits[feature]);
}

/** Plays a story on a cluster in any state. The messages that it has left in `context.hold` arrive at its end. */
export async function playStory(
  context: ScriptContext,
  { keepsFaults, play }: Pick<Story, "keepsFaults" | "play">,
): Promise<void> {
  if (!keepsFaults) await context.endFaults();
  await play(context, keepsFaults ? context.servers[0] : await context.waitForLeader());
  context.release();
}
