import { Edits } from "../trace/edits";
import { reliable, unreliable } from "../net/profile";
import { programOf, raftWith } from "../runtime/lone-server.fixture";
import { LoadedProgram } from "../runtime/realm";
import { Trace } from "../trace/trace";
import { ClusterEngine } from "./cluster";
import {
  apply,
  echoing,
  LoneCluster,
  followPlans,
  playExactly,
  silent,
  started,
  state,
  type Behaviour,
  monitorOf,
} from "./lone-cluster.fixture";

/** Every server calls its neighbor every 10 ms, and replies to every request. */
const chatting: Behaviour = (boot) => {
  let ticks = 0;
  return ({ kind, fields }) => {
    if (kind === "request") return [["answer", Number(fields[0]), fields[2]]];
    if (kind !== "boot" && kind !== "fire") return [];
    ticks++;
    return [
      ["arm", ticks, 10_000],
      ["send", ticks, (boot.me + 1) % boot.servers, "Raft.x", `${ticks}`],
    ];
  };
};

test("every network fault is described in the trace", async () => {
  const lone = new LoneCluster(silent, { servers: 4 });
  await lone.play(async (cluster) => {
    cluster.step("now it begins");
    cluster.disconnect(0, 2);
    cluster.reconnect(2);
    cluster.partition([0, 1], [2, 3]);
    cluster.cut(1, 3);
    cluster.mend(1, 3);
    cluster.become(unreliable);
    expect(cluster.isLossy).toBe(true);
    const hold = cluster.hold({ from: 1, part: "reply" });
    cluster.release(hold);
    await cluster.echo([], 10, 20, () => false);
    cluster.heal();
    expect(cluster.healthy()).toEqual([0, 1, 2, 3]);
  });
  expect(lone.events("step").map(({ text }) => text)).toEqual(["now it begins"]);
  expect(lone.events("fault").map(({ verb, text }) => `${verb}: ${text}`)).toEqual([
    "disconnect: disconnect S0, S2",
    "reconnect: reconnect S2",
    "partition: partition {S0, S1} | {S2, S3}",
    "cut: cut S1 → S3",
    "mend: restore S1 → S3",
    "network: the network becomes unreliable",
    "hold: hold replies from S1",
    "release: release 0 replies from S1",
    "echo: deliver 0 old requests again every 10 ms",
    "heal: heal all links",
  ]);
});

test("an edit that loses a message doesn't affect other calls", async () => {
  const calls = async (edits: string): Promise<string[]> => {
    const lone = new LoneCluster(
      followPlans({ 0: [[150, ...Array.from({ length: 40 }, (_, i) => ["send", i + 1, 1, "Raft.x", "1"])]] }),
      {
        network: unreliable,
        edits,
      },
    );
    await lone.play((cluster) => cluster.sleep(8_000));
    return lone.trace.events.flatMap((event) =>
      event.kind === "lose" && event.part === "request"
        ? [`${event.call} lost ${event.atUs}`]
        : event.kind === "deliver"
          ? [`${event.call} ${event.atUs}`]
          : [],
    );
  };
  const before = await calls("");
  const call = Number(before.find((line) => !line.includes("lost"))!.split(" ")[0]);
  const after = await calls(`l0-1.${call - 1}`);
  const others = (lines: string[]): string[] => lines.filter((line) => !line.startsWith(`${call} `)).sort();
  expect(after.some((line) => line.startsWith(`${call} `) && line.includes("lost"))).toBe(true);
  expect(others(after)).toEqual(others(before));
});

test("requests are counted in total", async () => {
  const lone = new LoneCluster(chatting);
  await lone.play(async (cluster) => {
    await cluster.sleep(500);
    expect(cluster.rpcs).toBeGreaterThan(30);
    expect(cluster.rpcs).toBe(lone.events("send").length);
  });
});

test("a scenario waiting on a hold resumes as soon as a message is caught", async () => {
  const send: Behaviour =
    ({ me }) =>
    ({ kind }) =>
      kind === "boot" && me === 0 ? [["arm", 1, 200_000]] : kind === "fire" ? [["send", 1, 1, "Raft.x", "null"]] : [];
  const lone = new LoneCluster(send, { servers: 2 });
  await lone.play(async (cluster) => {
    const hold = cluster.hold({ part: "request" });
    expect(await cluster.until(() => hold.caught.length > 0, 1_000)).toBe(true);
    expect(cluster.sim.nowUs).toBe(lone.events("held")[0].atUs);
  });
});

test("a hold delays messages until released, and an echo redelivers requests until its condition is met", async () => {
  const lone = new LoneCluster(chatting);
  await lone.play(async (cluster) => {
    const hold = cluster.hold({ from: 0, part: "request" });
    await cluster.sleep(200);
    expect(lone.events("deliver").filter(({ from, atUs }) => from === 0 && atUs > 105_000)).toEqual([]);
    const caught = [...hold.caught];
    expect(caught.length).toBeGreaterThan(10);
    cluster.release(hold);
    await cluster.sleep(10);
    const times = (): number => lone.events("deliver").filter(({ call }) => call === caught[0].call).length;
    expect(times()).toBe(1);
    await cluster.echo([caught[0]], 20, 1_000, () => times() >= 4);
    expect(times()).toBe(4);
  });
});

test("generated commands are unique within a run, and can be padded", () => {
  const { cluster } = new LoneCluster(silent);
  expect([cluster.command("a"), cluster.command("a"), cluster.command("b", 10)]).toEqual(["a 1", "a 2", "b 3......."]);
});

test("size, majority, name, except and claimant describe the cluster", async () => {
  const lone = new LoneCluster(
    followPlans({ 0: [[1, state(3, true)]], 1: [[1, state(4, true)]], 2: [[1, state(9, false)]] }),
    { servers: 5 },
  );
  await lone.play(async (cluster) => {
    await cluster.sleep(200);
    expect([cluster.size, cluster.majority, cluster.name(0, 3), cluster.except(1, 4)]).toEqual([
      5,
      3,
      "S0, S3",
      [0, 2, 3],
    ]);
    expect([cluster.claimant(), cluster.claimant([0, 2]), cluster.claimant([2])]).toEqual([1, 0, undefined]);
    cluster.pause(1);
    expect(cluster.claimant()).toBe(0);
    cluster.crash(0);
    expect(cluster.claimant()).toBeUndefined();
  });
});

test("crash, restart, pause and resume are idempotent", async () => {
  const lone = new LoneCluster(echoing);
  await lone.play(async (cluster) => {
    for (const verb of ["crash", "crash", "restart", "restart", "resume", "pause", "pause"] as const) cluster[verb](0);
    await cluster.sleep(1);
    for (const verb of ["pause", "pause", "resume", "resume"] as const) cluster[verb](0);
    await cluster.sleep(1);
  });
  const kinds = lone.trace.events.map(({ kind }) => kind).slice(3);
  expect(kinds).toEqual(["crash", "boot", "pause", "resume"]);
});

/** Runs a scenario on one server whose Raft class has these members. Returns what the server printed. */
async function collectPrints(members: string, script: (cluster: ClusterEngine) => Promise<void>): Promise<string[]> {
  const program = new LoadedProgram(await programOf({ "raft.ts": raftWith(members) }));
  const trace = new Trace();
  const cluster: ClusterEngine = new ClusterEngine({
    seed: 1,
    servers: 1,
    network: reliable,
    progress: monitorOf({ servers: 1, network: reliable }),
    role: "raft",
    unreachableMaxMs: 6_999,
    edits: new Edits(),
    realm: () => program.realm(),
    record: (event) => void trace.record(cluster.sim.nowUs, event),
  });
  void cluster.bootAll();
  void script(cluster).then(() => cluster.stop());
  await cluster.sim.run();
  return trace.events.flatMap((event) => (event.kind === "log" ? [event.text] : []));
}

test("after a restart, a real submission reads the state that it saved before a mid-event crash", async () => {
  const members = `begin() {
      const boots = Number(this.persister.readRaftState() ?? 0) + 1;
      console.log("boot", boots, this.persister.raftStateSize());
      this.persister.save(String(boots));
      this.persister.save("lost");
    }
    kill() { console.log("killed"); }`;
  const lines = await collectPrints(members, async (cluster) => {
    // Only two effects of each boot happen: the print and the first save.
    cluster.crashWithin(0, () => 2);
    await cluster.sleep(200);
    for (let boot = 0; boot < 2; boot++) {
      cluster.crashWithin(0, () => 2);
      cluster.restart(0);
      await cluster.sleep(1);
    }
    expect(cluster.server(0).disk.state).toBe("3");
  });
  expect(lines).toEqual(["boot 1 0", "boot 2 1", "boot 3 1"]);
});

test("when a paused real submission resumes, its interval fires once and Date has jumped", async () => {
  const members = `begin() { setInterval(() => console.log("tick", Date.now() - Date.UTC(2020, 0)), 100); }`;
  const lines = await collectPrints(members, async (cluster) => {
    await cluster.sleep(150);
    cluster.pause(0);
    await cluster.sleep(1_000);
    cluster.resume(0);
    await cluster.sleep(90);
    cluster.crash(0);
  });
  const ticks = lines.map((line) => Number(line.replace("tick ", "")));
  expect(ticks.filter((ms) => ms > 150 && ms < 1_150)).toEqual([]);
  expect(ticks.filter((ms) => ms >= 1_150)).toEqual([1_150]);
});

test("a miss lasts until time passes or something succeeds", async () => {
  await playExactly(followPlans({ 0: [[5, state(1, true)]] }), async (cluster) => {
    expect([cluster.claimant(), cluster.hasJustMissed]).toEqual([undefined, true]);
    await cluster.sleep(6);
    expect(cluster.hasJustMissed).toBe(false);
    expect([await cluster.until(() => false, 1), cluster.hasJustMissed]).toEqual([false, true]);
    expect([cluster.claimant(), cluster.hasJustMissed]).toEqual([0, false]);
    expect([cluster.sleptMs, cluster.nowMs, cluster.nowUs]).toEqual([6, 7, 7_000]);
  });
});

test("the claimant is the first leader of the highest term", async () => {
  const leaders = followPlans({ 0: [[1, state(2, true)]], 1: [[1, state(2, true)]], 2: [[1, state(1, true)]] });
  expect((await playExactly(leaders, (cluster) => cluster.sleep(2))).cluster.claimant()).toBe(0);
});

test("a server reaches a majority only through two-way links to running servers", async () => {
  await playExactly(silent, (cluster) => {
    const reaching = (): number[] => cluster.servers.filter((id) => cluster.reachesMajority(id));
    cluster.cut(0, 1);
    expect(reaching()).toEqual([0, 1, 2]);
    cluster.pause(2);
    expect([cluster.reachesMajority(0), cluster.reachesMajority(1)]).toEqual([false, false]);
  });
});

test("a candidate may have votes despite an older leader, but not for a term that it began alone", async () => {
  const plans = followPlans({
    0: [[1, state(1, true)]],
    1: [[1, state(2, false)]],
    2: [
      [1, state(2, false)],
      [3, state(3, false)],
    ],
  });
  await playExactly(plans, async (cluster) => {
    for (const mayHaveVotes of [true, false]) {
      await cluster.sleep(2);
      cluster.disconnect(2);
      expect(cluster.mayHaveVotes(2)).toBe(mayHaveVotes);
    }
  });
});

test("abandoning a scenario drops its held messages and its planned crashes", async () => {
  const lone = await playExactly(followPlans({ 0: [[1, ["send", 1, 1, "Raft.x", "123"]]] }), async (cluster) => {
    cluster.release(cluster.hold({}));
    cluster.hold({});
    cluster.crashWithin(1, () => 0);
    await cluster.sleep(5);
    cluster.abandonScenario();
    expect([cluster.server(1).crashPlan, cluster.bytes]).toEqual([undefined, 3]);
    await cluster.sleep(5);
    cluster.endEarly("no more");
  });
  expect(lone.events("fault").filter(({ verb }) => verb === "release")).toMatchObject([
    { isAbandoned: false },
    { isAbandoned: true, count: 1 },
  ]);
  expect(lone.trace.events.slice(-3)).toMatchObject([
    { kind: "lose" },
    { kind: "noreply" },
    { kind: "step", text: "no more", endsEarly: true },
  ]);
});

test("a fault can't name a missing server, and the trace keeps its own copy of the list", async () => {
  const side = [0, 1];
  const lone = await playExactly(silent, (cluster) => {
    expect(() => cluster.disconnect(0, side[2])).toThrow("names a server that doesn't exist");
    expect(() => cluster.boot(side[2])).toThrow("names a server that doesn't exist");
    cluster.partition(side, [2]);
    side.pop();
  });
  expect(lone.events("fault")).toMatchObject([{ sides: [[0, 1], [2]] }]);
});

test("the cluster knows whether students design the messages", () => {
  const has = (hasOwnMessages?: true): boolean => new LoneCluster(silent, { hasOwnMessages }).cluster.hasOwnMessages;
  expect([has(), has(true)]).toEqual([false, true]);
});

test("without the tester's service, there are no snapshots to give or to read", async () => {
  const behaviour = followPlans({}, () => [["applySnapshot", 1, 1, "s"], apply(2, "b"), started(2, 1)]);
  const lone = await playExactly(behaviour, (cluster) => cluster.start(0, "b").then(() => cluster.snapshot(0)));
  expect([lone.events("snapshot"), lone.cluster.commandAt(0, 1)]).toEqual([[], undefined]);
});

test("a network with a misnamed link is refused", async () => {
  await new LoneCluster(silent, { servers: 3 }).play(async (cluster) => {
    expect(() => cluster.become({ ...reliable, links: { "S2>S0": unreliable } })).toThrow('the link "S2>S0" must');
    await cluster.sleep(1);
  });
});
