import type { Json } from "../trace/json-value";
import type { Clerk } from "./clerk";
import type { ClusterEngine } from "./cluster";
import type { Demands } from "./demands";
import type { HealthyGroup } from "./progress";
import { brief } from "../trace/brief";
import { formatCall } from "../trace/operations";

/** A client, and the operation that it waits for. */
type Waiting = Pick<Clerk, "id" | "open">;

/**
 * Waits until these operations have returned. If they are late, it never resolves, or the script
 * would give new operations to clerks that are still waiting.
 *
 * @param steps for an operation with several steps, returns how many are done. Each one restarts the clock.
 */
export async function awaitAnswers(
  cluster: ClusterEngine,
  groups: readonly HealthyGroup[],
  findOpen: () => readonly Waiting[],
  steps = (): number => 0,
): Promise<void> {
  while (findOpen().length > 0) {
    const debt = cluster.owe("answer", ...groups);
    const before = steps();
    if (await debt.wait(() => steps() !== before || findOpen().length === 0)) continue;
    const late = findOpen();
    const owed = `an answer to ${late.map(({ id, open }) => `${cluster.name(id)}'s ${formatCall(open!, (text) => brief(text))}`).join(", ")}`;
    const servers = [...late.map(({ id }) => id), ...groups.flatMap(({ members }) => members)];
    debt.miss({ servers, owed, got: "none" });
    return new Promise(() => undefined);
  }
}

/** @throws Error unless the clerks reach the healthy majority, which is a bug in the scenario */
export function assertReach(
  { network: { links } }: ClusterEngine,
  clerks: readonly Clerk[],
  { members }: HealthyGroup,
): void {
  if (!clerks.every(({ id }) => members.every((server) => links.isOpen(id, server) && links.isOpen(server, id))))
    throw new Error("this scenario demands an answer for a clerk that can't reach the majority");
}

/**
 * Creates the clerks (clients) of the lab part's service, and requires their operations to finish in time. Whether the
 * results are correct is checked elsewhere, against the service's model.
 */
export class Clients {
  private readonly clerks: Clerk[] = [];

  constructor(
    private readonly cluster: ClusterEngine,
    private readonly demands: Demands,
  ) {}

  /** Starts a new clerk. */
  async clerk(): Promise<Clerk> {
    const clerk = await this.cluster.clerk();
    this.clerks.push(clerk);
    return clerk;
  }

  /**
   * Starts one of the service's `otherClients`. A requirement that defaults to all clerks skips this client, unless you
   * pass it in. Shrinking removes one of its operations only with all later ones, which may depend on it.
   */
  other(name: string): Promise<Clerk> {
    return this.cluster.clerk(name);
  }

  /** Starts `count` new clerks. */
  async several(count: number): Promise<Clerk[]> {
    const clerks: Clerk[] = [];
    while (clerks.length < count) clerks.push(await this.clerk());
    return clerks;
  }

  /** Runs an operation, requires a healthy majority to complete it in time, and returns its result. */
  async ask<Result = Json>(clerk: Clerk, op: string, ...args: Json[]): Promise<Result> {
    const result = clerk.ask<Result>(op, ...args);
    await this.answered(clerk);
    return result;
  }

  /** Short for `ask(clerk, "get", key)`. */
  async get(clerk: Clerk, key: string): Promise<string> {
    const read = clerk.get(key);
    await this.answered(clerk);
    return read;
  }

  /** Short for `ask(clerk, "put", key, value)`. */
  async put(clerk: Clerk, key: string, value: string): Promise<void> {
    void clerk.put(key, value);
    await this.answered(clerk);
  }

  /** Short for `ask(clerk, "append", key, value)`. */
  async append(clerk: Clerk, key: string, value: string): Promise<void> {
    void clerk.append(key, value);
    await this.answered(clerk);
  }

  /**
   * Requires the operations of these clerks (all by default) to complete in time. The clerks must reach a healthy
   * majority.
   */
  answered(...clerks: readonly Clerk[]): Promise<void> {
    const { cluster } = this;
    const awaited = clerks.length > 0 ? clerks : this.clerks;
    const group = { servers: cluster.servers, members: this.demands.owing() };
    assertReach(cluster, awaited, group);
    return awaitAnswers(cluster, [group], () => awaited.filter(({ open }) => open !== undefined));
  }

  /** Requires that none of these clerks completes its operation within `forMs`, because they can't reach a majority. */
  async unanswered(clerks: readonly Clerk[], forMs: number): Promise<void> {
    const { cluster } = this;
    const asked = clerks.map((clerk) => ({ clerk, words: clerk.describeLastOperation(cluster) }));
    const findAnswered = (): typeof asked => asked.filter(({ clerk }) => clerk.open === undefined);
    if (await cluster.untilOver(() => findAnswered().length > 0, forMs)) {
      const ids = findAnswered().map(({ clerk }) => clerk.id);
      const expected = `no answer to ${findAnswered()
        .map(({ words }) => words)
        .join(", ")}, because no majority can be reached`;
      cluster.unmet("no-answer-without-majority", ids, expected, `an answer after less than ${forMs} ms`);
    }
  }

  /** Requires that no operation so far took longer than `withinMs`. The failure message gives `why` as the reason. */
  neverWaitedLongerThan(withinMs: number, why: string): void {
    const limitMs = this.cluster.patience * withinMs;
    const longest = [...this.clerks].sort((a, b) => b.longestMs - a.longestMs)[0];
    if (longest === undefined) return;
    this.demands.noteLimit({ what: "ms for the slowest operation", value: longest.longestMs, limit: limitMs, why });
    if (longest.longestMs <= limitMs) return;
    const got = `${this.cluster.name(longest.id)} waited ${longest.longestMs.toFixed(0)} ms`;
    this.cluster.unmet(
      "longest-wait",
      [longest.id],
      `at most ${Math.round(limitMs)} ms for any operation: ${why}`,
      got,
    );
  }

  /**
   * Requires an average of at most `withinMs` per operation, given that `operations` of them took `tookMs` in total.
   */
  inSpeed(operations: number, tookMs: number, withinMs: number, why: string): void {
    const limitMs = this.cluster.patience * withinMs;
    const eachMs = tookMs / operations;
    this.demands.noteLimit({ what: "ms for an operation, on average", value: eachMs, limit: limitMs, why });
    if (eachMs <= limitMs) return;
    const expected = `at most ${limitMs} ms each for ${operations} operations in a row: ${why}`;
    this.cluster.unmet("operation-speed", [], expected, `${eachMs.toFixed(1)} ms each`);
  }
}
