import { LoneCluster, followPlans, silent, state } from "./lone-cluster.fixture";
import { MARK_CHARS_MAX, MARKS_MAX, sumMarks } from "./marks";
import type { Cluster } from "./verbs";

/** S0 becomes leader after 200 ms. It calls S1 after 150, 250 and 350 ms. */
const busy = followPlans({
  0: [
    [150, ["send", 1, 1, "Raft.x", "1"]],
    [200, state(1, true)],
    [250, ["send", 2, 1, "Raft.x", "2"]],
    [350, ["send", 3, 1, "Raft.x", "3"]],
  ],
});

async function playBusy(script: (cluster: Cluster) => Promise<void> | void): Promise<LoneCluster> {
  const lone = new LoneCluster(busy);
  await lone.play(script);
  return lone;
}

test("reach counts hits and misses, and produces the same trace as plain waits", async () => {
  const answers: boolean[] = [];
  const marked = await playBusy(async (cluster) => {
    for (const ms of [10, 500, 0]) answers.push(await cluster.reach("S0 leads", () => cluster.server(0).isLeader, ms));
    answers.push(cluster.mark("S1 leads", cluster.server(1).isLeader));
  });
  const unmarked = await playBusy(async (cluster) => {
    for (const ms of [10, 500, 0]) await cluster.waitUpTo(ms, () => cluster.server(0).isLeader);
  });
  expect(answers).toEqual([false, true, true, false]);
  expect(marked.cluster.marks.all).toEqual([
    { name: "S0 leads", reached: 2, missed: 1 },
    { name: "S1 leads", reached: 0, missed: 1 },
  ]);
  expect(unmarked.cluster.marks.all).toEqual([]);
  expect(marked.trace.jsonl()).toBe(unmarked.trace.jsonl());
});

test("branches waiting for the same event resume in the order they started, whichever verb they use", async () => {
  const order: string[] = [];
  await playBusy(async (cluster) => {
    const leads = (): boolean => cluster.server(0).isLeader;
    await Promise.all([
      cluster.reach("S0 leads", leads, 500).then(() => order.push("first")),
      cluster.waitUpTo(500, leads).then(() => order.push("second")),
      cluster.reach("S0 leads", leads, 500).then(() => order.push("third")),
    ]);
  });
  expect(order).toEqual(["first", "second", "third"]);
});

test("excess marks and overlong names are truncated without affecting the run", async () => {
  const { cluster } = await playBusy((cluster) => {
    for (let i = 0; i < 2 * MARKS_MAX; i++) cluster.mark(`${i}`.padEnd(2 * MARK_CHARS_MAX, "."), true);
  });
  expect(cluster.marks.all.map(({ name }) => name.length)).toEqual(Array(MARKS_MAX).fill(MARK_CHARS_MAX));
});

test("a closed hold passes later messages, a dropped hold loses its messages, and a closed capture stops", async () => {
  const lone = await playBusy(async (cluster) => {
    const hold = cluster.hold({ from: 0 });
    const sent = cluster.capture({ from: 0 });
    await cluster.waitUpTo(500, () => hold.caught.length > 0);
    hold.close();
    sent.close();
    await cluster.sleep(300);
    hold.drop();
    await cluster.sleep(10);
    expect(sent.seen.map(({ text }) => text)).toEqual(["1"]);
  });
  expect(lone.heardBy(1, "request").map(({ fields }) => fields[2])).toEqual(["2", "3"]);
  expect(lone.events("lose").map(({ why }) => why)).toEqual(["lost"]);
});

test("deliverAgain delivers once or repeatedly, and marks it as a miss if there is nothing to deliver", async () => {
  const lone = await playBusy(async (cluster) => {
    const { seen } = cluster.capture({ from: 0 });
    await cluster.deliverAgain(seen, { thenWaitMs: 1 });
    await cluster.waitUpTo(500, () => seen.length > 0);
    await cluster.deliverAgain(seen, { thenWaitMs: 5 });
    await cluster.deliverAgain(seen, { everyMs: 5, forMs: 15 });
    await cluster.deliverAgain(seen, { everyMs: 5, forMs: 15, until: () => true });
    await cluster.sleep(5);
  });
  expect(lone.events("deliver").filter(({ copy }) => copy > 0)).toHaveLength(1 + 3 + 1);
  expect(lone.cluster.marks.all).toMatchObject([
    { name: "there are old requests to deliver again", reached: 3, missed: 1 },
  ]);
});

test("deliverAgain rejects a zero wait, which would deliver nothing or never end", async () => {
  const script = (cluster: Cluster): Promise<void> => cluster.deliverAgain([], { everyMs: 0, forMs: 10 });
  await expect(new LoneCluster(silent).play(script)).rejects.toThrow("must be longer than 0 ms");
});

test("the marks of several runs add up, even when there is no room for more names", () => {
  const marks = Array.from({ length: MARKS_MAX }, (_, i) => ({ name: `${i}`, reached: 1, missed: 2 }));
  expect(sumMarks([{}, { marks }, { marks }])[0]).toEqual({ name: "0", reached: 2, missed: 4 });
});
