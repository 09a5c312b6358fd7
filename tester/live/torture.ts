/**
 * Stress-tests a live cluster: runs clients and random faults together for a given time, while the laws are checked.
 * The cluster must never violate one.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { Randomness, type Stream } from "../engine/sim/random";
import type { Guard } from "./record/guard";
import { Nemesis, type ToleratedFaults } from "./nemesis";
import type { Session } from "./session";

/**
 * How long to wait for the last operations after the faults stop. Operations that are still open count as unanswered.
 */
const LAST_ANSWERS_MS = 10_000;
/** The clients switch to new keys this often, because a long history on one key is slow to check. */
const KEYS_CHANGE_MS = 10_000;
const KEYS = 3;
const PROGRESS_EVERY_MS = 5_000;

export interface TortureOptions {
  seed: number;
  clients: number;
  forMs: number;
  tolerated: ToleratedFaults;
  guard: Guard;
  onProgress: (operations: number, kills: number) => void;
}

/** Runs clients and faults until the time runs out or a law is violated. Returns true if a law was violated. */
export async function torture(session: Session, options: TortureOptions): Promise<boolean> {
  const { seed, clients, forMs, tolerated, guard, onProgress } = options;
  const randomness = new Randomness(seed);
  const nemesis = new Nemesis(session.cluster, randomness.stream("scenario"), tolerated);
  let operations = 0;
  let isOver = false;
  let hasViolation = false;
  const client = async (number: number): Promise<void> => {
    const rng = randomness.stream("change", number);
    while (!isOver) {
      if (!nemesis.wantsQuiet) await operate(session, rng, `${number}.${operations++}`);
      await sleep(rng.int(0, 50));
    }
  };
  const clientsDone = Promise.all(Array.from({ length: clients }, (_, number) => client(number)));
  const progressTimer = setInterval(() => onProgress(operations, nemesis.kills), PROGRESS_EVERY_MS);
  void guard.run().then((breach) => {
    hasViolation = breach !== undefined && breach.unknown === undefined;
    if (breach !== undefined) nemesis.stop();
  });
  const endTimer = setTimeout(() => nemesis.stop(), forMs);
  await nemesis.run();
  isOver = true;
  await Promise.race([clientsDone, sleep(LAST_ANSWERS_MS)]);
  clearInterval(progressTimer);
  clearTimeout(endTimer);
  return hasViolation;
}

async function operate(session: Session, rng: Stream, name: string): Promise<void> {
  const { cluster, clerks, log } = session;
  if (!session.isKeyValue) {
    await log.append(name);
    return;
  }
  const time = Math.floor(cluster.clock.nowUs / 1_000 / KEYS_CHANGE_MS);
  const key = `${"abc"[rng.int(0, KEYS - 1)]}${time}`;
  const request = rng.pick([
    { op: "get", key },
    { op: "append", key, value: `${name} ` },
    { op: "append", key, value: `${name} ` },
    { op: "put", key, value: `${name} ` },
  ]);
  await clerks.operate(request);
}
