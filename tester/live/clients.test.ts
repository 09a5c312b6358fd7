import { setImmediate } from "node:timers/promises";
import { Clerks, LogClient } from "./clients";
import type { LiveCluster } from "./live-cluster";

test("an append ends if a new leader accepts another command at its index", async () => {
  const cluster = { leader: { id: 0, applied: 0 }, startCommand: () => Promise.resolve({ isLeader: true, index: 1 }) };
  const client = new LogClient(cluster as unknown as LiveCluster);
  const first = client.append("old");
  cluster.leader = { id: 1, applied: 0 };
  const second = client.append("new");
  await setImmediate();
  client.handleEffect(1, ["apply", 1, '"new"']);
  expect(await Promise.race([Promise.all([first, second]), setImmediate("still waiting")])).toEqual([undefined, 1]);
});

test("a client tries its old leader once more, gives up, and then goes to the new one", async () => {
  jest.useFakeTimers();
  const [old, next] = [0, 1].map((id) => ({ id, isLeader: true, applied: 0 }));
  const asked: number[] = [];
  const startCommand = (id: number) => Promise.resolve({ isLeader: true, index: asked.push(id) });
  const cluster = { leader: old, startCommand };
  const client = new LogClient(cluster as unknown as LiveCluster);
  const first = client.append("a");
  await jest.advanceTimersByTimeAsync(0);
  client.handleEffect(0, ["apply", 1, '"a"']);
  expect(await first).toBe(1);
  cluster.leader = next;
  const second = client.append("b");
  await jest.advanceTimersByTimeAsync(1_000);
  expect(await second).toBeUndefined();
  void client.append("c");
  expect(asked).toEqual([0, 0, 1]);
  jest.useRealTimers();
});

test("a queued operation gets a new clerk if all the busy ones have exited", async () => {
  let booted = 0;
  const cluster = {
    size: 0,
    bootClerk: () => Promise.resolve(booted++),
    operate: (clerk: number, _: unknown, answer: (value: string) => void) => clerk >= 100 && answer("v"),
  };
  const clerks = new Clerks(cluster as unknown as LiveCluster);
  const queued = Array.from({ length: 101 }, () => clerks.operate({ op: "get", key: "k" })).at(-1);
  for (let clerk = 0; clerk < 100; clerk++) clerks.forget(clerk);
  expect(await Promise.race([queued, setImmediate("still waiting")])).toBe("v");
});
