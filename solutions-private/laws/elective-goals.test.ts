/**
 * Tests that the goals of Labs 1, 4 and 5 are false without their situations. The bank's designs show that they can be
 * reached.
 */
import { waitsForStore } from "../../labs/shared/sharded/goals-of-controllers";
import { leaderIsReelected } from "../../labs/shared/goals/service-leaders";
import { hasKnownSteps, waitsForGroup } from "../../labs/shared/sharded/goals-of-moves";
import { retryMeetsNewOwner, rivalWritesFirst } from "../../labs/shared/goals/versioned-puts";
import { METHODS, VERBS, type Verb } from "../../labs/shared/sharded/moves";
import { electiveLabs, scenariosOf } from "../../tester/course/registry";
import { apply, boot, state } from "../../tester/laws/made-trace.fixture";
import { C0, C1, G1, G2, OK, Script, STORE } from "./script.fixture";

const PUT = "ShardServer.put";

const withLeaders = (): Script => new Script().add(boot(G1, 1), boot(G2, 1), state(G1, 1, true), state(G2, 1, true));

/** Each lost request takes two seconds. */
function insist(script: Script, to: number, method: string, losses: number): Script {
  for (let i = 0; i < losses; i++) script.send(C0, to, method, {}).lose("request");
  return script.call(C0, to, method, {}, OK);
}

function change(losses: Partial<Record<Verb | "store", number>>): Script {
  const script = withLeaders().begin(C0, "changeConfigTo");
  for (const verb of VERBS) insist(script, verb === "install" ? G2 : G1, METHODS[verb], losses[verb] ?? 0);
  return insist(script, STORE, "Store.put", losses.store ?? 0).end(C0);
}

test("a run without faults or rivals reaches no goal", () => {
  const script = change({}).begin(C0, "initController").call(C0, STORE, "Store.get", {}, OK).end(C0);
  for (const op of ["put", "get", "acquire", "release", "submitAt"])
    script.begin(C1, op).call(C1, G2, PUT, {}, OK).end(C1);
  const run = script.view();
  const goals = electiveLabs()
    .flatMap((lab) => scenariosOf(lab))
    .flatMap((test) => test.goals ?? [])
    .filter((goal) => typeof goal !== "string");
  expect(goals.length).toBeGreaterThan(0);
  expect(goals.filter((goal) => goal.isReached(run)).map(({ name }) => name)).toEqual([]);
});

test.each([
  [{ freeze: 10, install: 10, delete: 10, store: 1 }, true, false],
  [{ freeze: 10, install: 10, delete: 1, store: 10 }, false, true],
])(
  "with the losses %j, a long wait for a group at each step is %s, and one for the store is %s",
  (losses, ...reached) => {
    const run = change(losses).view();
    expect([waitsForGroup, waitsForStore].map((waits) => waits("changeConfigTo").isReached(run))).toEqual(reached);
  },
);

test.each([
  ["OK", "k", G1, true, false],
  ["OK", "other", G2, false, true],
  ["ErrWrongLeader", "k", G2, false, false],
])("a lost %s, a rival's write of %s and a retry at S%d", (status, key, server, ...reached) => {
  const script = withLeaders().begin(C0, "put").call(C0, G1, PUT, { key: "k" }).answer({ status }).lose("reply");
  script.begin(C1, "put").call(C1, G1, PUT, { key }, OK).end(C1);
  const run = script.call(C0, server, PUT, { key: "k" }, { status: "ErrVersion" }).view();
  expect([rivalWritesFirst("put", "reply"), retryMeetsNewOwner].map((goal) => goal.isReached(run))).toEqual(reached);
});

test("a reelection counts only if the server has applied nothing since the request", () => {
  const deposed = (): Script =>
    withLeaders()
      .begin(C0, "put")
      .call(C0, G1, PUT, {})
      .add(state(G1, 2, false));
  expect(
    leaderIsReelected.isReached(
      deposed()
        .add(state(G1, 3, true))
        .view(),
    ),
  ).toBe(true);
  expect(
    leaderIsReelected.isReached(
      deposed()
        .add(apply(G1, 1, "0"), state(G1, 3, true))
        .view(),
    ),
  ).toBe(false);
});

test("the goals about steps apply unless a program with its own messages has renamed them", () => {
  const renamed = withLeaders().begin(C0, "changeConfigTo").call(C0, G1, "ShardServer.Pull", {}, OK);
  expect([change({}).view("own"), renamed.view("own"), renamed.view()].map(hasKnownSteps)).toEqual([true, false, true]);
});
