/** Clients and faults at once, for a while: what a cluster must bear without a wrong answer. */
import { setTimeout as sleep } from "node:timers/promises";
import { Randomness, type Stream } from "../engine/sim/random";
import type { Asked } from "./clients";
import type { Guard } from "./record/guard";
import { Nemesis, type Bearable } from "./nemesis";
import type { Session } from "./session";

/** How long the last operations may take once all faults are over, ms. What is open then counts as unanswered. */
const LAST_ANSWERS_MS = 10_000;
/** Operations of one time share keys, and later ones have others: a history of many operations on one key is hard to judge. */
const KEYS_CHANGE_MS = 10_000;
const KEYS = 3;
/** How often it is told how it goes, ms. */
const TELL_EVERY_MS = 5_000;

export interface TortureOptions {
  seed: number;
  clients: number;
  forMs: number;
  bearable: Bearable;
  guard: Guard;
  /** Told how it goes, every so often. */
  progress: (operations: number, kills: number) => void;
}

/** Tortures the cluster of a session until the time is over or a law is broken. @returns whether one is */
export async function torture(session: Session, options: TortureOptions): Promise<boolean> {
  const { seed, clients, forMs, bearable, guard, progress } = options;
  const randomness = new Randomness(seed);
  const nemesis = new Nemesis(session.cluster, randomness.stream("scenario"), bearable);
  let operations = 0;
  let isOver = false;
  let isBroken = false;
  const client = async (number: number): Promise<void> => {
    const dice = randomness.stream("change", number);
    while (!isOver) {
      if (!nemesis.wantsQuiet) await operate(session, dice, `${number}.${operations++}`);
      await sleep(dice.int(0, 50));
    }
  };
  const working = Promise.all(Array.from({ length: clients }, (_, number) => client(number)));
  const telling = setInterval(() => progress(operations, nemesis.kills), TELL_EVERY_MS);
  void guard.run().then((breach) => {
    isBroken = breach !== undefined;
    if (isBroken) nemesis.stop();
  });
  const over = setTimeout(() => nemesis.stop(), forMs);
  await nemesis.run();
  isOver = true;
  await Promise.race([working, sleep(LAST_ANSWERS_MS)]);
  clearInterval(telling);
  clearTimeout(over);
  return isBroken;
}

async function operate(session: Session, dice: Stream, name: string): Promise<void> {
  const { cluster, clerks, log } = session;
  if (!session.isKeyValue) return void (await log.append(name));
  const time = Math.floor(cluster.clock.nowUs / 1_000 / KEYS_CHANGE_MS);
  const key = `${"abc"[dice.int(0, KEYS - 1)]}${time}`;
  const asked: Asked = dice.pick([
    { op: "get", key },
    { op: "append", key, value: `${name} ` },
    { op: "append", key, value: `${name} ` },
    { op: "put", key, value: `${name} ` },
  ]);
  await clerks.operate(asked);
}
