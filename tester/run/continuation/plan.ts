/** Lists the continuation audits that a lab part plays, and deals them to the tests that count. */
import { faultsOf, type Scenario } from "../../course/scenario";
import type { ContinuationName } from "../../engine/trace/edit";
import { CONTINUATIONS, SERVERS_MIN } from "./continuations";
import { compacts, hasLog, restarts, survivesCrashes } from "./setting";

/** The continuations of one audit. The last one demands progress. */
export type Chain = readonly ContinuationName[];

interface Plan {
  /** Three servers are cheapest, and one server can do the most harm among them. */
  small: readonly Chain[];
  /** Five servers are needed for a minority that has a leader and a follower. */
  large: readonly Chain[];
  /** A lab part skips these if it depends on a part with the same plan. */
  basic: readonly Chain[];
}

/** A silence shows damage to a leader, and a loss shows damage to a follower. */
const bothWays = (name: ContinuationName): Chain => [name, "silence", name, "loss"];

const ELECTIONS: Plan = {
  small: [
    ["stale-campaign", "silence", "stale-deposal", "loss"],
    ["stale-reelection", "silence", "lost-messages", "silence"],
    ["stale-restart", "loss"],
  ],
  large: [
    ["stale-campaign", "doubled-messages", "loss"],
    ["second-reign", "second-reign", "loss"],
    ["late-rival", "silence"],
  ],
  basic: [["absent-leader", "loss"], ["long-outage"]],
};

const LOG: Plan = {
  small: [
    ["stale-growth", "loss", "stale-deposal", "silence"],
    ["stale-restart", "loss", "stale-restart", "silence", "lost-restart", "silence"],
    [...bothWays("stale-compaction"), "lost-compaction", "silence"],
    ["stale-installation", "loss", "stale-installation", "reboot", "silence"],
    ["stale-overtaking", "loss", "slow-service", "silence", "slow-service", "loss"],
    ["lost-messages", "silence", "doubled-messages", "loss"],
    ["half-caught-up", "silence", "caught-up", "silence"],
    ["reboot", "late-answers", "loss", "stale-campaign", "reboot", "loss"],
    ["lost-installation", "silence", "lost-overtaking", "silence"],
    ["bare-snapshot", "silence"],
  ],
  large: [
    ["stale-reelection", "silence", "second-reign", "loss"],
    ["second-candidacy", "second-candidacy", "silence"],
  ],
  basic: [
    ["stale-growth", "silence", "stale-deposal", "loss"],
    ["stale-reelection", "silence", "stale-campaign", "loss"],
    ["half-caught-up", "loss", "caught-up", "slow-service", "silence"],
    ["late-rival", "loss", "second-reign", "loss"],
    ["absent-follower", "silence"],
    ["absent-leader", "loss"],
    ["long-outage"],
    ["lost-growth", "loss", "lost-deposal", "silence"],
    ["lost-reelection", "silence", "lost-campaign", "loss"],
  ],
};

/** Earlier lab parts test the replica under a service, so most of these aim at the clients' messages. */
const SERVICE: Plan = {
  small: [
    ["lost-requests", "caught-up", "old-requests", "silence"],
    ["lost-requests", "reboot", "old-requests", "silence", "returning-leader", "old-requests", "silence"],
    ["second-reign", "old-requests", "silence", "second-reign", "silence"],
    ["stale-overtaking", "silence", "caught-up", "silence"],
    ["stale-installation", "loss", "slow-service", "reboot", "silence"],
    bothWays("slow-service"),
  ],
  large: [],
  basic: [["late-replies", "silence", "echoed-requests", "loss"], ["absent-leader", "silence"], ["long-outage"]],
};

/** Only the first continuation of an audit meets a controller's operation. */
const GROUPS: Plan = {
  small: [
    ["lost-requests", "silence"],
    ["echoed-requests", "silence"],
    ["late-replies", "echoed-requests", "silence"],
    ["returning-leader", "old-requests", "silence"],
    ["returning-leader", "old-requests", "silence"],
    ["caught-up", "old-requests", "silence"],
    ["reboot", "echoed-requests", "silence"],
    ["second-reign", "old-requests", "silence"],
    ["slow-service", "loss"],
  ],
  large: [],
  basic: [["long-outage"]],
};

const STALLS: Plan = {
  small: [
    ["stalls", "silence"],
    ["stalls", "loss"],
    ["stalls", "silence"],
    ["stalls", "silence"],
  ],
  large: [["stalls", "loss"]],
  basic: [],
};

const BEST_WITH_SNAPSHOTS: Chain = ["caught-up", "returning-leader", "slow-service"];

/** Returns the audits that follow a passing run of this test. */
export function chainsOf(test: Scenario, seed: number): Chain[] {
  const plan = planOf(test);
  const isAlike = (other: Scenario): boolean => other.role === test.role && planOf(other) === plan;
  const isLater = hostsAmong(test.relatives?.().earlier).some(isAlike);
  return shareOf(test, seed, isLater ? { ...plan, basic: [] } : plan, test.abilities?.continuationRounds ?? 0);
}

function planOf(test: Scenario): Plan {
  if (test.service === undefined) return hasLog(test) ? LOG : ELECTIONS;
  return test.service.hasGroups ? GROUPS : SERVICE;
}

/** Returns the audits with stalls that follow a passing run of this test, if the program has threads. */
export function stallsOf(test: Scenario, seed: number): Chain[] {
  return shareOf(test, seed, STALLS, 1);
}

/** Divides a chain after each loss or silence, and keeps the parts in which a continuation has an open goal. */
export function stillOpen(chain: Chain, isOpen: readonly boolean[]): Chain {
  const partOf = (i: number): number =>
    chain.slice(0, i).filter((name) => name === "loss" || name === "silence").length;
  return chain.filter((_, i) => isOpen.some((open, j) => open && partOf(j) === partOf(i)));
}

function shareOf(test: Scenario, seed: number, plan: Plan, times: number): Chain[] {
  const share = deal(plan, times, hostsAmong(test.relatives?.().own)).get(test.name) ?? [];
  if ((test.goals?.length ?? 0) > 0) return share;
  // A test without goals runs many seeds, which take turns.
  const turns = Math.ceil(share.length / times);
  return share.filter((_, i) => i % turns === seed % turns);
}

/** Returns the tests that may play audits. Students must get the same deal as the grader, so hidden tests are a last resort. */
function hostsAmong(tests: readonly Scenario[] = []): Scenario[] {
  const hosts = tests.filter(
    (test) => test.abilities?.isAudited && sizeOf(test) >= SERVERS_MIN && !faultsOf(test).includes("kill"),
  );
  return preferring(hosts, ({ isHidden }) => !isHidden);
}

/** Gives each audit to the fitting test that has the fewest so far. A tie goes to the earlier test. */
function deal(plan: Plan, times: number, hosts: readonly Scenario[]): Map<string, Chain[]> {
  const shares = new Map(hosts.map(({ name }) => [name, [] as Chain[]]));
  const load = ({ name }: Scenario): number => shares.get(name)!.length;
  for (const size of ["small", "large", "basic"] as const)
    for (const chain of Array.from({ length: times }, () => plan[size]).flat()) {
      const [host] = fitting(hosts, chain, size).sort((a, b) => load(a) - load(b));
      if (host !== undefined) shares.get(host.name)!.push(chain.filter((name) => isAllowed(name, host)));
    }
  return shares;
}

/** A test must allow the first continuation. It leaves out any later one that it doesn't allow. */
function fitting(hosts: readonly Scenario[], chain: Chain, size: keyof Plan): Scenario[] {
  const crashes = chain.some((name) => CONTINUATIONS[name].needs === survivesCrashes);
  const wishes: ((test: Scenario) => boolean)[] = [
    (test) => chain.every((name) => isAllowed(name, test)),
    (test) => !crashes || restarts(test),
    (test) => sizeOf(test) === (size === "large" ? 5 : 3),
    (test) => !chain.some((name) => BEST_WITH_SNAPSHOTS.includes(name)) || compacts(test),
    // Two groups are enough to move something, and each further one costs time.
    ({ groups = [] }) => groups.filter((group) => group.size >= SERVERS_MIN).length === 2,
  ];
  const allowed = hosts.filter((test) => isAllowed(chain[0], test));
  return wishes.reduce(preferring, allowed);
}

function isAllowed(name: ContinuationName, test: Scenario): boolean {
  return CONTINUATIONS[name].needs?.(test) ?? true;
}

function preferring(tests: Scenario[], isPreferred: (test: Scenario) => boolean): Scenario[] {
  return tests.some(isPreferred) ? tests.filter(isPreferred) : tests;
}

function sizeOf({ servers, groups }: Scenario): number {
  return groups === undefined ? servers : Math.max(...groups.map(({ size }) => size));
}
