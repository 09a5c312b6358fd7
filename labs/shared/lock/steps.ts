/** Steps in which clients compete for locks. They work no matter which waiting client gets a lock next. */
import { AGREE_WITHIN_MS, LEADER_WITHIN_MS, type Clerk, type ScenarioContext } from "raftlab/kit";

/** Time for some client to acquire a free lock. It allows for one request timeout, one election and one agreement. */
const HANDOVER_MS = 7_000 + LEADER_WITHIN_MS + AGREE_WITHIN_MS;

/** Time for a waiting client to check the lock again, even if it sleeps for a second between checks. */
export const POLLED_WITHIN_MS = 1_200;

export const LOCK = "lock-1";

/** Starts `count` clients that use locks. */
export async function lockUsers({ clients }: ScenarioContext, count: number): Promise<Clerk[]> {
  const users: Clerk[] = [];
  while (users.length < count) users.push(await clients.other("user"));
  return users;
}

/** A set of clients that acquire and release the lock on their own, and must all finish. */
export class Contest {
  private readonly busy = new Set<Clerk>();
  private steps = 0;

  constructor(private readonly context: ScenarioContext) {}

  /** Makes the client acquire the lock `rounds` times, and hold it for `holdMs` each time. */
  enter(user: Clerk, rounds = 1, holdMs = 10): void {
    this.busy.add(user);
    void this.takeTurns(user, rounds, holdMs).then(() => this.busy.delete(user));
  }

  /** Checks that the lock keeps changing hands until every client has had its turns. */
  async finish(): Promise<void> {
    const { cluster, clients } = this.context;
    while (this.busy.size > 0) {
      const before = this.steps;
      const isOn = (): boolean => this.steps !== before || this.busy.size === 0;
      await cluster.waitUpTo(HANDOVER_MS, isOn);
      if (!isOn()) await clients.answered([...this.busy][0]);
    }
  }

  private async takeTurns(user: Clerk, rounds: number, holdMs: number): Promise<void> {
    for (let round = 0; round < rounds; round++) {
      await user.ask("acquire", LOCK);
      this.steps++;
      await this.context.cluster.sleep(holdMs);
      await user.ask("release", LOCK);
      this.steps++;
    }
  }
}

/** Lets the holder keep the lock for `forMs` while the others wait. Then each of them must get it. */
export async function keepsOthersOut(
  context: ScenarioContext,
  [holder, ...others]: Clerk[],
  forMs = 300,
): Promise<void> {
  const contest = new Contest(context);
  await context.clients.ask(holder, "acquire", LOCK);
  for (const other of others) contest.enter(other);
  await context.cluster.sleep(forMs);
  await context.clients.ask(holder, "release", LOCK);
  await contest.finish();
}

/**
 * Lets `count` clients take turns with the lock while `meanwhile` injects faults. `meanwhile` must leave all servers
 * healthy.
 */
export async function takeTurns(
  context: ScenarioContext,
  count: number,
  rounds: number,
  meanwhile?: () => Promise<void>,
): Promise<void> {
  const users = await lockUsers(context, Math.max(2, count));
  const contest = new Contest(context);
  for (const user of users.slice(0, count)) contest.enter(user, rounds, context.cluster.rng.int(10, 100));
  await meanwhile?.();
  await contest.finish();
  await keepsOthersOut(context, users.slice(0, 2));
}
