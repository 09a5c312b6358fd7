/**
 * The animations in the texts of Labs 2A and 2B. The cluster view plays a run of the reference, and shows none of its
 * code.
 */
import { findScenario } from "../../../tester/course/registry";
import type { Scenario } from "../../../tester/course/scenario";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import type { EventOf, TraceEvent } from "../../../tester/engine/trace/event";
import { renderAnimatedSvg } from "../../../tester/report/cluster-view/animated-svg";
import { RunAnimation } from "../../../tester/report/cluster-view/run-animation";
import type { PlayerStep } from "../../../tester/report/cluster-view/player";
import { runOnce } from "../../../tester/run/run-once";
import { REFERENCE } from "../../programs/bank";
import { buildProgram } from "../../programs/build";

const SERVERS = 5;
const SEEDS_MAX = 400;

/** Collects the steps of a story while it goes forward through a run. */
class Script {
  readonly steps: PlayerStep[] = [];
  isWhole = true;

  constructor(private readonly events: readonly TraceEvent[]) {}

  /** Adds a step at the next event of a kind that fits. */
  at<K extends TraceEvent["kind"]>(kind: K, text: string, fits: (event: EventOf<K>) => boolean = () => true): this {
    const from = this.steps.at(-1)?.place ?? -1;
    const found = this.events.find((event) => event.n > from && event.kind === kind && fits(event as EventOf<K>));
    if (found === undefined) this.isWhole = false;
    else this.steps.push({ place: found.n, text, kind: "event" });
    return this;
  }
}

interface Animation {
  file: string;
  title: string;
  body: Scenario["body"];
  /** `first` and `second` are the leaders of terms 1 and 2. */
  tell(script: Script, first: number, second: number): Script;
  /** The step that the still picture shows. */
  still: number;
}

const isLeader = (event: { isLeader: boolean }): boolean => event.isLeader;

const ELECTION: Animation = {
  file: "labs/2a/an-election.svg",
  title: "A leader is elected, cut off and replaced",
  async body({ cluster, demands }) {
    const leader = await demands.leader();
    await cluster.sleep(250);
    cluster.disconnect(leader);
    await cluster.reach(
      "the others elect a leader",
      () => cluster.claimant(cluster.except(leader)) !== undefined,
      2_000,
    );
    await cluster.sleep(130);
    cluster.reconnect(leader);
    await cluster.sleep(250);
  },
  tell: (script, first, second) =>
    script
      .at(
        "state",
        `S${first}'s timer expires first. It becomes a candidate, and asks for votes.`,
        ({ term }) => term === 1,
      )
      .at("answer", "The others haven't voted in term 1 yet, so they say yes.")
      .at("state", `Three of five votes are a majority. S${first} is the leader.`, isLeader)
      .at("fire", "Its heartbeats keep the followers' timers from expiring.", ({ server }) => server === first)
      .at("fault", `S${first} is cut off. Its heartbeats no longer arrive.`)
      .at("state", `S${second}'s timer expires. It starts an election for term 2.`, ({ term }) => term === 2)
      .at("state", `S${second} wins. S${first} can't know that, and still thinks it is leader.`, isLeader)
      .at("fault", `S${first} is connected again.`)
      .at("state", `S${first} learns of term 2, and becomes a follower.`, ({ server }) => server === first),
  still: 6,
};

const PARTITION: Animation = {
  file: "labs/2b/a-partition.svg",
  title: "Two logs diverge in a partition, and converge again",
  async body({ cluster, demands }) {
    const first = await demands.leader();
    await cluster.sleep(50);
    await demands.tryAt(first, "a");
    await cluster.sleep(170);
    const [companion, ...others] = cluster.except(first);
    cluster.partition([first, companion], others);
    await demands.tryAt(first, "b");
    await cluster.reach("the others elect a leader", () => cluster.claimant(others) !== undefined, 2_000);
    await cluster.sleep(50);
    await demands.tryAt(cluster.claimant(others) ?? first, "c");
    await cluster.sleep(130);
    cluster.heal();
    await cluster.sleep(330);
  },
  tell: (script, first, second) =>
    script
      .at("started", `The leader S${first} adds a command to its log, and sends it to the others.`, isLeader)
      .at("apply", "A majority stores the entry, so it is committed.")
      .at("fault", `The network splits. S${first} reaches only one follower.`)
      .at("started", `S${first} accepts another command. Two of five servers can't commit it.`, isLeader)
      .at("state", `The other three elect S${second} for term 2.`, isLeader)
      .at("apply", `S${second} commits another command at index 2. Now the logs differ.`, ({ index }) => index === 2)
      .at("fault", "The network heals.")
      .at(
        "apply",
        `S${first} follows S${second}. The entry that wasn't committed is replaced.`,
        ({ server }) => server === first,
      ),
  still: 5,
};

export const ANIMATIONS: readonly Animation[] = [ELECTION, PARTITION];

/** Returns the leaders of terms 1 and 2, if each was the only candidate of its term and there was no other term. */
function twoLeadersIn(events: readonly TraceEvent[]): [number, number] | undefined {
  const requests = events.filter((event) => event.kind === "send" && event.method.endsWith("requestVote"));
  const leaders = events.flatMap((event) => (event.kind === "state" && event.isLeader ? [event] : []));
  const isPlain = requests.length === 2 * (SERVERS - 1) && leaders.map(({ term }) => term).join() === "1,2";
  return isPlain ? [leaders[0].server, leaders[1].server] : undefined;
}

/** Draws the first seed whose run has all steps of the story. @throws Error if there is none */
export async function svgOf(animation: Animation): Promise<string> {
  const { title, body, still } = animation;
  const program = new LoadedProgram(await buildProgram(REFERENCE, "raft"));
  const scenario = { ...findScenario("2b", "basic-agreement")!, servers: SERVERS, shows: [], body };
  for (let seed = 1; seed <= SEEDS_MAX; seed++) {
    const { events } = (await runOnce(program, scenario, seed, "")).trace;
    const leaders = twoLeadersIn(events);
    const script = leaders && animation.tell(new Script(events), ...leaders);
    if (script?.isWhole)
      return renderAnimatedSvg(RunAnimation.of(events), { title, keyEvents: script.steps, still }).svg;
  }
  throw new Error(`None of ${SEEDS_MAX} runs has all steps of ${animation.file}.`);
}
