import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { raftlab } from "../command.fixture";
import { folder, live, REFERENCE, StartedCluster, untilNoProcess } from "./live.fixture";

live("a store survives killing one server and then all of them, and its recording replays", async () => {
  const first = new StartedCluster("store");
  await first.write("put", "x", "hello");
  expect((await raftlab(["live", "kill", "S1", "--data", first.data])).stdout).toBe("S1 is killed.\n");
  await first.until(/S1 is down \(SIGKILL\)/);
  await first.write("append", "x", " world");
  expect((await raftlab(["live", "restart", "S1", "--data", first.data])).stdout).toBe("S1 is up.\n");
  const again = await raftlab(["live", "--impl", REFERENCE, "--data", first.data]);
  expect(again).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("A live cluster is already running in") as string,
  });
  first.signal("SIGKILL");
  await first.ended;
  await untilNoProcess();

  const second = new StartedCluster("store");
  expect(await second.retry("/kv/x")).toBe("hello world");
  second.signal("SIGINT");
  expect(await second.ended).toBe(0);
  await untilNoProcess();

  const record = join(folder, "record.jsonl");
  expect((await raftlab(["live", "record", record, "--data", second.data])).code).toBe(0);
  const replayed = await raftlab(["replay", record, "--impl", REFERENCE]);
  expect(replayed.stdout).toMatch(/The replay matches the real run exactly: \d+ events/);
  expect(replayed.stdout).toContain("stored in the recording, not your current code");
  expect(replayed.stdout).toMatch(/No law was broken in \d+ events with 7 crashes\./);
  expect(replayed.stdout).toContain(`The ${first.requests + second.requests} client operations`);
  expect(replayed.code).toBe(0);
  expect((await raftlab(["export", record, "--to", "log"])).stdout).toContain("CRASHES");
  const stopped = await raftlab(["replay", record, "--impl", REFERENCE, "--break", "violation"]);
  expect(stopped.stderr).toContain("breaks no law, so there is no violation to stop at");
  expect((await raftlab(["replay", record, "--break", "1"])).stderr).toContain("isn't the code that ran");
  writeFileSync(record, readFileSync(record, "utf8").replace("hello", "jello"));
  expect((await raftlab(["replay", record])).stderr).toContain("record.jsonl was changed after the run");
});

live("a Raft without a service exposes a log that users can append to", async () => {
  const cluster = new StartedCluster("log", ["--lab", "2c"]);
  await cluster.until(/is the leader in term/);
  const reply = await cluster.retry("/log", { method: "POST", body: "one" });
  // An attempt whose leader was deposed may have committed too.
  const index = Number(/^index (\d+)\n$/.exec(reply)?.[1]);
  expect(index).toBeLessThanOrEqual(cluster.requests);
  expect(await cluster.fetch("/log")).toBe(Array.from({ length: index }, (_, i) => `${i + 1}  "one"\n`).join(""));
  const [, secret] = await cluster.until(/secret=(\w+)/);
  expect(await cluster.fetch("/?secret=wrong")).toContain("Use the address that raftlab live printed.");
  expect(await cluster.fetch(`/?secret=${secret}`)).toContain("Your servers, live");
  expect(await cluster.fetch(`/run?secret=${secret}`)).toContain("No law was broken");
  cluster.signal("SIGINT");
  await cluster.ended;
});

live("invalid options get a one-line error, and nothing is left behind", async () => {
  const said = async (...args: string[]): Promise<string> => {
    const { stderr, code } = await raftlab(["live", "--impl", REFERENCE, "--data", join(folder, "bad"), ...args]);
    expect(code).toBe(1);
    return stderr;
  };
  const holder = new StartedCluster("holder");
  const [, port] = await holder.until(/localhost:(\d+)/);
  expect(await said("--port", port)).toContain(`Port ${port} is in use. Choose another one with --port.`);
  expect(await said("--servers", "5")).toContain("holds data from another submission or different options");
  expect(await said("--servers", "0")).toContain('"0" is not a number of servers');
  expect((await raftlab(["live", "kill", "S7", "--data", holder.data])).stderr).toContain("There is no server S7.");
  expect((await raftlab(["live", "kill", "S1", "--data", join(folder, "bad")])).stderr).toContain(
    "No live cluster is running here.",
  );
  holder.signal("SIGTERM");
  await holder.ended;
  const file = join(folder, "not-a-record");
  writeFileSync(file, "x\n");
  expect((await raftlab(["replay", file])).stderr).toContain("is not a replay token");
  await untilNoProcess();
});

/** Additional loopback addresses, if the platform has them. */
const PLACES = process.platform === "linux" ? ["127.0.0.2", "127.0.0.3"] : ["127.0.0.1", "127.0.0.1"];

live("with several machines, one disconnects and rejoins, and the recording is complete", async () => {
  const host = (place: string, port: string, name: string): StartedCluster =>
    new StartedCluster(name, ["--listen", `${place}:${port}`], ["live", "host"]);
  const somebodys = join(folder, "host0", "notes");
  mkdirSync(somebodys, { recursive: true });
  const hosts = PLACES.map((place, i) => host(place, "0", `host${i}`));
  const addresses = await Promise.all(hosts.map(async (each) => (await each.until(/on (\S+:\d+)\./))[1]));
  const cluster = new StartedCluster("spread", ["--hosts", ["here", ...addresses].join()]);
  await cluster.write("put", "x", "far");
  hosts[0].signal("SIGKILL");
  await cluster.until(/S1 is down \(127\S+ can't be reached\)/);
  const restart = ["live", "restart", "S1", "--data", cluster.data];
  expect((await raftlab(restart)).stderr).toContain("doesn't respond. Run raftlab live host on that machine first.");
  await cluster.write("append", "x", "ther");
  const again = host(PLACES[0], addresses[0].split(":")[1], "host0");
  await again.until(/Waiting for/);
  expect((await raftlab(restart)).stdout).toBe("S1 is up.\n");
  expect(await cluster.retry("/kv/x")).toBe("farther");
  cluster.signal("SIGINT");
  expect(await cluster.ended).toBe(0);
  for (const each of [hosts[1], again]) {
    each.signal("SIGINT");
    expect(await each.ended).toBe(0);
  }
  expect(existsSync(somebodys)).toBe(true);
  const record = join(folder, "spread.jsonl");
  await raftlab(["live", "record", record, "--data", cluster.data]);
  const { stdout } = await raftlab(["replay", record, "--impl", REFERENCE]);
  expect(stdout).toMatch(/matches the real run exactly[^]+No law was broken in \d+ events with 4 crashes/);
  await untilNoProcess();
});
