import { LoneCluster, followPlans, type EffectFields } from "../cluster/lone-cluster.fixture";
import type { Effect as RealmEffect } from "../cluster/process";
import { Randomness } from "../sim/random";
import {
  afterAnswer,
  afterEffects,
  afterSave,
  afterSnapshot,
  answeredUnsaved,
  beforeAnswer,
  beforeSave,
  betweenSaves,
  betweenSaveAndSend,
  betweenSends,
  betweenSendAndSave,
  drawCrash,
  firstOf,
} from "./crash-plans";

const save: RealmEffect = ["save", "s", undefined];
const saveSnapshot = (snapshot: string): RealmEffect => ["save", "s", snapshot];
const answer: RealmEffect = ["answer", 1, "null"];
const send = (to: number): RealmEffect => ["send", 1, to, "Raft.x", "null"];
const arm: RealmEffect = ["arm", 1, 1_000];

test.each([
  ["beforeSave", beforeSave, [arm, save, answer], 1],
  ["beforeSave lets pass", beforeSave, [arm, answer], undefined],
  ["betweenSaveAndSend", betweenSaveAndSend, [arm, save, answer], 2],
  ["betweenSaveAndSend takes the save that a send follows", betweenSaveAndSend, [answer, save, arm, send(1)], 2],
  ["betweenSaveAndSend lets pass", betweenSaveAndSend, [answer, save, arm], undefined],
  ["betweenSendAndSave", betweenSendAndSave, [send(1), send(2), save], 1],
  ["betweenSendAndSave with nothing between", betweenSendAndSave, [answer, save], 1],
  ["betweenSendAndSave lets pass", betweenSendAndSave, [save, answer], undefined],
  ["betweenSaves", betweenSaves, [arm, save, answer, save], 2],
  ["betweenSaves lets pass", betweenSaves, [save, answer], undefined],
  ["afterAnswer", afterAnswer, [answer, save, arm], 3],
  ["afterAnswer lets pass", afterAnswer, [send(1), save], undefined],
  ["answeredUnsaved", answeredUnsaved, [answer, save, arm], 3],
  ["answeredUnsaved lets pass", answeredUnsaved, [save, answer], undefined],
  ["firstOf takes the first plan that applies", firstOf(betweenSaves, afterAnswer, beforeSave), [save, answer], 2],
  ["firstOf lets pass", firstOf(betweenSaves, afterAnswer), [save], undefined],
  ["afterSave", afterSave, [save, answer, arm], 3],
  ["afterSave lets pass", afterSave, [answer], undefined],
  ["betweenSends", betweenSends, [save, send(1), send(2)], 2],
  ["betweenSends lets pass", betweenSends, [save, send(1)], undefined],
  ["beforeSave as the first effect", beforeSave, [save], 0],
  ["betweenSaveAndSend skips other effects", betweenSaveAndSend, [save, arm, answer], 1],
  ["betweenSendAndSave skips other effects", betweenSendAndSave, [arm, answer, arm, save], 2],
  ["answeredUnsaved needs a reply", answeredUnsaved, [arm], undefined],
  ["answeredUnsaved accepts any earlier save", answeredUnsaved, [arm, save, answer], undefined],
  ["afterSnapshot", afterSnapshot("old"), [saveSnapshot("new"), answer], 1],
  ["afterSnapshot lets pass", afterSnapshot("old"), [answer, save, saveSnapshot("old")], undefined],
] as const)("%s", (_, plan, effects, kept) => {
  expect(plan(effects)).toBe(kept);
});

test("afterEffects counts effects across events", () => {
  const plan = afterEffects(5);
  expect([plan([arm, arm]), plan([arm, arm]), plan([arm, arm])]).toEqual([undefined, undefined, 1]);
  expect([afterEffects(0)([arm]), afterEffects(1)([arm])]).toEqual([0, 1]);
});

test("every kind of crash plan is sometimes chosen", () => {
  const rng = new Randomness(1).stream("scenario");
  const drawn = Array.from({ length: 200 }, () => drawCrash(rng));
  const plans = [
    beforeSave,
    betweenSaveAndSend,
    betweenSendAndSave,
    betweenSaves,
    afterSave,
    afterAnswer,
    betweenSends,
  ];
  for (const plan of plans) expect(drawn).toContain(plan);
});

test("a save before the crash is on disk, and later effects are dropped", async () => {
  const effects: EffectFields[] = [
    ["save", "new", undefined],
    ["send", 1, 1, "Raft.x", "null"],
  ];
  const after = async (plan: typeof beforeSave): Promise<[string | undefined, number]> => {
    const lone = new LoneCluster(followPlans({ 0: [[150, ...effects]] }));
    await lone.play(async (cluster) => {
      cluster.crashWithin(0, plan);
      await cluster.sleep(300);
      expect(cluster.server(0).isUp).toBe(false);
    });
    return [lone.cluster.server(0).disk.state, lone.events("send").length];
  };
  const waits =
    (plan: typeof beforeSave): typeof beforeSave =>
    (given) =>
      given[0]?.[0] === "save" ? plan(given) : undefined;
  expect(await after(waits(beforeSave))).toEqual([undefined, 0]);
  expect(await after(waits(betweenSaveAndSend))).toEqual(["new", 0]);
  expect(await after(waits(afterSave))).toEqual(["new", 1]);
});

test("beforeAnswer crashes before the reply that follows an apply, in the same event or a later one", () => {
  const apply: RealmEffect = ["apply", 1, "{}"];
  const arm: RealmEffect = ["arm", 1, 5_000];
  const plan = beforeAnswer();
  expect(plan([answer, ["save", "s", undefined], ["send", 1, 0, "Raft.x", "{}"]])).toBeUndefined();
  expect(plan([answer, apply, arm, answer, ["disarm", 1]])).toBe(3);

  expect(beforeAnswer()([["applySnapshot", 1, 1, "s"], answer])).toBe(1);

  const later = beforeAnswer();
  expect(later([apply])).toBeUndefined();
  expect(later([arm])).toBeUndefined();
  expect(later([["log", "info", "x"], answer])).toBe(1);
});

test("a random plan may crash after 0–40 effects", () => {
  const rng = new Randomness(1).stream("scenario");
  const arms = Array<RealmEffect>(99).fill(arm);
  const kept = Array.from({ length: 2_000 }, () => drawCrash(rng)(arms) ?? []).flat();
  expect([Math.min(...kept), Math.max(...kept)]).toEqual([0, 40]);
});

test.each([
  ["beforeSave", beforeSave, [save, save], 0],
  ["betweenSaveAndSend", betweenSaveAndSend, [save, save, answer], 1],
  ["betweenSaves", betweenSaves, [save, save, save], 1],
  ["betweenSends", betweenSends, [answer, send(0), send(1), send(2)], 2],
  ["answeredUnsaved", answeredUnsaved, [answer, save, answer], 3],
  ["afterSnapshot", afterSnapshot("a"), [saveSnapshot("b"), saveSnapshot("c")], 1],
  ["afterSnapshot without an earlier one", afterSnapshot(undefined), [save, saveSnapshot("")], 2],
  ["firstOf", firstOf(beforeSave, afterSave), [save], 0],
] as const)("%s takes its first chance", (_, plan, effects, kept) => {
  expect(plan(effects)).toBe(kept);
});

test("a request doesn't count as a reply", () => {
  expect([answeredUnsaved([send(1)]), beforeAnswer()([["apply", 1, "1"], send(1)])]).toEqual([undefined, undefined]);
});
