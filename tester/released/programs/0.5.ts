/** Uses of `raftlab`, `raftlab/kit` and `raftlab/settings` that compile with version 0.5. */
import type { Json, Peer } from "raftlab";
import { beforeSave, firstOf, goal, hasReached, lab, reliable, scenario, withPoints } from "raftlab/kit";
import type { Delivery, EventData, Goal, Happening, RunView, ScenarioWithGoals, TermAndRole } from "raftlab/kit";
import type { CourseSettings, DefaultsRelease } from "raftlab/settings";

// A command may be an interface, or hold a readonly array.
interface Put {
  readonly keys: readonly string[];
}
export const commandOf = (put: Put): Json => [put, put.keys];
export const ask = (peer: Peer, put: Put): Promise<Put | undefined> => peer.call<Put>("Raft.echo", put);

// A course tests its goal on a view that it writes itself, so these types can't gain required fields.
const follower: TermAndRole = { term: 0, isLeader: false };
const deliveryOf = ({ request, sent, arrived }: Delivery): Delivery => {
  return { from: 0, to: 1, request, sent, arrived, n: 1, sender: follower, before: follower, after: follower };
};
const viewOf = (run: RunView): RunView => ({
  events: run.events,
  servers: 3,
  marks: run.marks.filter(({ name, missed }) => name !== "" && missed === 0),
  deliveries: run.deliveries.map(deliveryOf),
  all: (kind) => run.all(kind),
  between: () => [],
  stateAt: () => follower,
});

class LateReply implements Goal {
  name = "a reply arrives in a later term";
  isReached(run: RunView): boolean {
    return run.deliveries.some(({ sent, sender, before }) => sent.kind === "answer" && sender.term < before.term);
  }
}
const late = new LateReply();
const saved = goal(
  "S0 saves",
  (run) => run.between("save", 0, 1).length > 0,
  (run) => late.isReached(viewOf(run)),
);

const settings: ScenarioWithGoals = {
  points: 1,
  summary: "The test set out to crash S0.",
  goals: ["election", late, { ...saved, name: "again" }, goal("a mark")],
  servers: 3,
  network: reliable,
  faults: ["crash within"],
};
const crash = scenario("crash", settings, async ({ cluster, demands }) => {
  if (!hasReached(cluster, late)) cluster.crashWithin(0, firstOf(beforeSave));
  await demands.leader();
});
export const goalNames: string[] = (crash.goals ?? []).map((each) => (typeof each === "string" ? each : each.name));
export const partOf = (event: Extract<EventData, { kind: "lose" }>): "request" | "reply" => event.part;
export const renamed = (event: Happening): EventData => event;

export const releases: DefaultsRelease[] = ["0.3", "0.4", "0.5"];
export const defaults: CourseSettings["defaults"] = releases.at(-1);
export const grading: CourseSettings["grading"] = { safetyCap: "none", late: { due: {}, percentADay: 10 } };

export default lab({
  title: "goals",
  dependsOn: ["2a"],
  continuationRounds: 2,
  scenarios: { crash: withPoints(2, crash) },
});
