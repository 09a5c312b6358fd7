/**
 * Decides which audits a lab part (such as 2B) plays, and deals them out to its tests. An audit is an extra run: it
 * replays a passing run of its test up to some event, and then plays a chain of stories. The checks "silence" and
 * "loss" are stories too.
 *
 * Choosing stories at random would leave most of them to luck. The deal depends only on the settings and the lab parts,
 * so a test plays the same audits when it runs alone or has 0 points. Most audits have one fault and one check, so that
 * a failure names its cause. An audit that fails to create what it aims for costs nothing.
 *
 * A test's `subject` says whether it tests Raft itself or a service on top of it. Its `relatives` are the tests of its
 * own lab part and those of the earlier parts.
 */
import { getOrInsert } from "../../base/get-or-insert";
import { faultsOf, type Scenario } from "../../course/scenario";
import { traitsOf } from "../../course/test-traits";
import { STORIES, storyNamed } from "./stories/library";
import type { TestTraits, Subject } from "../../course/traits";
import { fits, SERVERS_MIN, type Story } from "./stories/story";

/** The names of the stories of one audit. The last one demands progress. */
export type Chain = readonly string[];

export interface PlannedAudit {
  chain: Chain;
  /** The cluster size that it prefers. */
  servers: number;
}

/** A test that may play audits, called a host in this file. `traits` says what its cluster allows, such as crashes. */
interface AuditingTest {
  test: Scenario;
  traits: TestTraits;
}

/** The audits with stalls that every lab part plays. */
const STALL_AUDITS: readonly PlannedAudit[] = [
  { chain: ["stall-sweep", "silence"], servers: 3 },
  { chain: ["stall-sweep", "loss"], servers: 3 },
  { chain: ["stalls", "silence"], servers: 3 },
  { chain: ["stalls", "silence"], servers: 3 },
  { chain: ["stalls", "loss"], servers: 5 },
];

/**
 * Further stories with stalls, for tests of a service. A lab part skips one if a part that it depends on suits it at
 * least as well.
 */
const SERVICE_STALLS = ["stall-waiters", "stall-snapshots"];

/** The audits of a lab part, by the name of the test that plays them. */
type Deal = ReadonlyMap<string, Chain[]>;

/** A cache, keyed by a lab part's first test, which differs for each course and scope, and then by the kind of test. */
const deals = new WeakMap<Scenario, Map<string, Deal>>();

/** Returns the audits that follow a passing run of this test. */
export function selectChains(test: Scenario, seed: number): Chain[] {
  const { own: testsOfPart = [], earlier } = test.relatives?.() ?? {};
  const [first = test] = testsOfPart;
  const { subject } = traitsOf(test);
  // The lab part plays its whole list of audits this many times.
  const rounds = test.abilities?.continuationRounds ?? 0;
  const dealsByKind = getOrInsert(deals, first, () => new Map());
  const key = `${test.role} ${subject} ${rounds}`;
  if (!dealsByKind.has(key)) {
    const hosts = hostsAmong(testsOfPart);
    const earlierHosts = hostsLike(test, earlier);
    dealsByKind.set(
      key,
      dealAudits(Array.from({ length: rounds }, () => planAudits(subject, hosts, earlierHosts)).flat(), hosts),
    );
  }
  return selectShare(test, seed, dealsByKind.get(key)!, rounds);
}

/**
 * Lists the audits of a lab part. If the tests of earlier lab parts suit a story at least as well, they have already
 * played it. This part then plays only the story's first audit, or none if the story `isBasic`.
 *
 * @param earlier the tests of earlier lab parts that have played audits about the same subject
 */
function planAudits(
  subject: Subject,
  hosts: readonly AuditingTest[],
  earlier: readonly AuditingTest[],
): PlannedAudit[] {
  return STORIES.flatMap((story) => {
    const all = planStoryAudits(story, subject);
    return suitability(story, earlier) < suitability(story, hosts) ? all : all.slice(0, story.isBasic ? 0 : 1);
  });
}

/**
 * Returns a story's audits. A service's audits use the smallest cluster, because earlier lab parts have tested the Raft
 * underneath.
 */
export function planStoryAudits({ name, audits, sizes }: Story, subject: Subject): PlannedAudit[] {
  const sizeOf = (i: number): number => (subject === "service" ? undefined : sizes?.[i]) ?? SERVERS_MIN;
  return (audits?.[subject] ?? []).map((rest, i) => ({ chain: [name, ...rest], servers: sizeOf(i) }));
}

/** Returns the audits with stalls that follow a passing run of this test, if the program has threads. */
export function selectStallChains(test: Scenario, seed: number): Chain[] {
  const { own: testsOfPart, earlier } = test.relatives?.() ?? {};
  const hosts = hostsAmong(testsOfPart);
  const serviceAudits = (test.service ? SERVICE_STALLS : [])
    .filter((name) => suitability(storyNamed(name), hostsLike(test, earlier)) < suitability(storyNamed(name), hosts))
    .map((name) => ({ chain: [name, "silence"], servers: SERVERS_MIN }));
  return selectShare(test, seed, dealAudits([...STALL_AUDITS, ...serviceAudits], hosts), 1);
}

/** Returns the hosts among these tests that run the same classes as a test, and are about the same subject. */
function hostsLike(test: Scenario, tests: readonly Scenario[] | undefined): AuditingTest[] {
  const { subject } = traitsOf(test);
  return hostsAmong(tests).filter(({ test: { role }, traits }) => role === test.role && traits.subject === subject);
}

/** Returns the test of these that suits an audit best, if any allows it. */
export function bestHost(tests: readonly Scenario[], audit: PlannedAudit): Scenario | undefined {
  return findFittingHosts(hostsAmong(tests), audit)[0]?.test;
}

/**
 * Returns 0 if the story fits none of these tests, 2 if one of them also has the feature that it prefers, and otherwise
 * 1.
 */
function suitability(story: Story, hosts: readonly AuditingTest[]): number {
  const fittingHosts = hosts.filter(({ traits }) => fits(story, traits));
  return (
    Math.min(1, fittingHosts.length) + Number(fittingHosts.some(({ traits }) => story.prefers && traits[story.prefers]))
  );
}

/** Returns the audits that this seed of a test plays, out of those that were dealt to the test. */
function selectShare(test: Scenario, seed: number, dealt: Deal, rounds: number): Chain[] {
  const share = dealt.get(test.name) ?? [];
  // A test with goals runs few seeds, so each seed plays the whole share.
  if ((test.goals?.length ?? 0) > 0) return share;
  // A test without goals runs many seeds, so each seed plays only a part of the test's share.
  const sliceCount = Math.ceil(share.length / rounds);
  return share.filter((_, i) => i % sliceCount === seed % sliceCount);
}

/**
 * Returns the tests that may play audits. Students must get the same deal as the grader, so hidden tests are a last
 * resort.
 */
function hostsAmong(tests: readonly Scenario[] = []): AuditingTest[] {
  const hosts = tests
    .filter((test) => test.abilities?.isAudited && !faultsOf(test).includes("kill"))
    .map((test) => ({ test, traits: traitsOf(test) }))
    .filter(({ traits }) => traits.servers >= SERVERS_MIN);
  return narrowIfPossible(hosts, ({ test }) => !test.isHidden);
}

/** Gives each audit to the fitting test that has the fewest so far. A tie goes to the earlier test. */
function dealAudits(plan: readonly PlannedAudit[], hosts: readonly AuditingTest[]): Deal {
  const shares = new Map(hosts.map(({ test }) => [test.name, [] as Chain[]]));
  const load = ({ test }: AuditingTest): number => shares.get(test.name)!.length;
  for (const audit of plan) {
    const [host] = findFittingHosts(hosts, audit).sort((a, b) => load(a) - load(b));
    if (host === undefined) continue;
    const chain = audit.chain.filter((name) => fits(storyNamed(name), host.traits));
    // Leaving out a story may have put two "silence" checks in a row. One is enough.
    shares.get(host.test.name)!.push(chain.filter((name, i) => name !== "silence" || name !== chain[i - 1]));
  }
  return shares;
}

/**
 * Returns the tests that suit an audit best. A test must allow the chain's first story; `dealAudits` drops any later
 * story that the test doesn't allow. The preferences apply in order, and one that no remaining test meets is skipped.
 */
function findFittingHosts(hosts: readonly AuditingTest[], { chain, servers }: PlannedAudit): AuditingTest[] {
  const stories = chain.map(storyNamed);
  const preferences: ((host: AuditingTest) => boolean)[] = [
    // A substitute test runs less of the student's code than the test that it stands in for.
    ({ traits }) => !traits.isSubstitute,
    ({ traits }) => stories.every((story) => fits(story, traits)),
    ({ traits }) => traits.restarts || !stories.some(({ needs }) => needs?.includes("survivesCrashes")),
    ({ traits }) => traits.servers === servers,
    ({ traits }) => stories.every(({ prefers }) => prefers === undefined || traits[prefers]),
    // In a sharded service, two groups are enough to move a shard, and each further group costs time.
    ({ test: { groups = [] } }) => groups.filter((group) => group.size >= SERVERS_MIN).length === 2,
  ];
  const allowed = hosts.filter(({ traits }) => fits(stories[0], traits));
  return preferences.reduce(narrowIfPossible, allowed);
}

function narrowIfPossible(hosts: AuditingTest[], isPreferred: (host: AuditingTest) => boolean): AuditingTest[] {
  return hosts.some(isPreferred) ? hosts.filter(isPreferred) : hosts;
}
