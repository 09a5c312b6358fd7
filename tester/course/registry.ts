/**
 * Looks up the lab parts and the tests of the current course by name. It applies the course's settings and its scope,
 * which limits the tests to what a known course requires.
 */
import { getOrInsert } from "../base/get-or-insert";
import { indexBy } from "../base/index-by";
import { sumBy } from "../base/sum";
import { baseProtocolOf } from "../protocols/base-protocol";
import type { TestSettings } from "../settings";
import { fieldsFromPart, type LabPart } from "./lab-part";
import { withSharedPoints } from "./added";
import { findByHandScenario } from "./by-hand";
import { currentCourse, type Course } from "./course";
import { findExploreScenario } from "./explored";
import { ownTest } from "./own-scenario";
import { OLD_WALKS, type Scenario } from "./scenario";
import { rulesOfScope, type LabScope } from "./scope";
import { AUDITED_QUICK_SEEDS, endsAtGoals } from "./tiers";
import { LAB_POINTS } from "../score/round-points";

/** The name of a lab part, such as `2a`. */
export type Lab = string;

/** Returns the course's default protocol: Raft, or the dialect that the course has chosen. */
export function defaultProtocol(): string {
  return currentCourse().raft;
}

/** Returns the lab parts, in the order in which students do them. */
export function labNames(): readonly Lab[] {
  return Object.keys(currentCourse().parts).sort();
}

export function isLab(name: string): boolean {
  return Object.hasOwn(currentCourse().parts, name);
}

/** @throws Error if there is no such lab part */
export function labPart(name: string): LabPart {
  if (!isLab(name)) throw new Error(`there is no lab part "${name}"`);
  return currentCourse().parts[name];
}

/** Returns the protocol of a lab part, which a command may override. An unknown part gets the default protocol. */
export function protocolOfLab(name: string): string {
  const chosen = defaultProtocol();
  const protocol = isLab(name) ? labPart(name).protocol : chosen;
  // If the course has chosen a dialect of the part's protocol, the dialect applies.
  return protocol === baseProtocolOf(chosen) ? chosen : protocol;
}

/** Returns the protocol that students implement in these lab parts, or undefined unless there is exactly one. */
export function protocolImplementedIn(names: readonly string[]): string | undefined {
  const protocols = new Set(names.filter((name) => labPart(name).role === "raft").map(protocolOfLab));
  return protocols.size === 1 ? [...protocols][0] : undefined;
}

/** Whether a lab part tests a service, and names no protocol for the replica under it. */
export function runsOnAnyReplica(lab: string): boolean {
  return isLab(lab) && labPart(lab).service !== undefined && labPart(lab).protocol === "raft";
}

/** Returns the protocol that students begin with: the course's, unless these lab parts build only others. */
export function mainProtocol(labs = labNames()): string {
  const protocols = labs.filter((lab) => labPart(lab).role === "raft" && !labPart(lab).isElective).map(protocolOfLab);
  return protocols.length === 0 || protocols.includes(defaultProtocol()) ? defaultProtocol() : protocols[0];
}

/** Returns the lab parts that implement a protocol, and then those that build a service on it. */
export function allLabsAbout(protocol: string): readonly Lab[] {
  const isRequiredService = ({ role, isElective }: LabPart): boolean => role !== "raft" && isElective === undefined;
  const protocolParts = labNames().filter((lab) => labPart(lab).protocol === baseProtocolOf(protocol));
  return [...new Set([...protocolParts, ...labNames().filter((lab) => isRequiredService(labPart(lab)))])];
}

/**
 * Returns the lab parts of this course that one builds on. A service on another protocol needs that protocol's parts in
 * place of Raft's.
 */
export function partsBelow(lab: string, protocol = protocolOfLab(lab)): Lab[] {
  const listed = labPart(lab).dependsOn.filter(isLab);
  const isReplica = (each: string): boolean => labPart(each).role === "raft";
  if (!runsOnAnyReplica(lab) || baseProtocolOf(protocol) === "raft") return listed;
  return [...labsAbout(protocol).filter(isReplica), ...listed.filter((each) => !isReplica(each))];
}

/** Like `allLabsAbout`, but without the elective parts. */
export function labsAbout(protocol: string): readonly Lab[] {
  return allLabsAbout(protocol).filter((lab) => labPart(lab).isElective === undefined);
}

/** Returns the lab parts that commands run only if they are named. */
export function electiveLabs(): readonly Lab[] {
  return labNames().filter((lab) => labPart(lab).isElective);
}

/**
 * Returns the lab parts that a command runs by default. Falls back to another protocol's parts, and then to electives.
 */
export function defaultLabs(): readonly Lab[] {
  const mainParts = labsAbout(mainProtocol());
  const [first = labNames()[0]] = labNames().filter((lab) => labPart(lab).isElective === undefined);
  if (mainParts.length > 0) return mainParts;
  return (labPart(first).isElective ? allLabsAbout : labsAbout)(protocolOfLab(first));
}

let chosenScope: string | undefined;

/** Overrides the course's scope for this process. Pass undefined to restore it. */
export function useScope(name: string | undefined): void {
  chosenScope = name;
}

/**
 * Returns the name of the active scope: the one passed to `useScope`, or else the course's.
 *
 * @param languageScope the scope of the usual course of a submission's language, which applies if the setting is `auto`
 */
export function currentScope(languageScope = "all"): string {
  const { scope } = currentCourse();
  return chosenScope ?? (scope === "auto" ? languageScope : scope);
}

/** Calls `work` under another scope. It must not be asynchronous. */
export function inScope<T>(name: string, work: () => T): T {
  const before = chosenScope;
  chosenScope = name;
  try {
    return work();
  } finally {
    chosenScope = before;
  }
}

/** Returns a lab part's overrides for the active scope. */
export function scopeIn(lab: string): LabScope {
  return (isLab(lab) ? labPart(lab).scopes?.[currentScope()] : undefined) ?? {};
}

/** Whether the scope allows a generated run with this many servers in this lab part. */
export function allowsServers(lab: string, servers: number): boolean {
  return scopeIn(lab).servers?.includes(servers) ?? true;
}

/**
 * Returns everything that a scenario inherits from its lab part, the scope and the course. A run needs nothing else.
 */
export function inheritedFields(lab: string, name: string, part = labPart(lab)) {
  // This uses the setting, not the active scope: with "auto", stalls count.
  const stallsCount = currentCourse().scope !== "go-labs";
  const placement = { name, overrides: scopeIn(lab), scope: rulesOfScope(currentScope()), stallsCount };
  return { ...fieldsFromPart(part, placement), lab, name, labProtocol: protocolOfLab(lab) };
}

/** The tests of a lab part under one scope. Only those in `counted` are worth points. */
interface Tests {
  counted: readonly Scenario[];
  /** The tests that require more than the scope allows. */
  beyond: readonly Scenario[];
  /** The tests that exist only under another scope. Their tokens still replay. */
  foreign: readonly Scenario[];
}

/** A handout's settings list the hidden tests of a lab part under this name, with only the sum of their points. */
export const OMITTED_TESTS_KEY = "(elsewhere)";

/**
 * Applies the settings and a scope to a lab part's tests. A test given points in the settings counts even outside the
 * scope.
 */
function buildTests(lab: string, part: LabPart, scopeName: string): Tests {
  const { tests } = currentCourse();
  const settingsOf = (name: string): TestSettings => tests[`${lab}/${name}`] ?? {};
  const listedIn = ({ scenarios = {} }: LabScope): Scenario[] =>
    Object.entries(scenarios).map(([name, definition]) => ({
      ...(part.isAudited && !endsAtGoals(definition, "quick") && { quick: AUDITED_QUICK_SEEDS }),
      ...definition,
      ...settingsOf(name),
      ...inheritedFields(lab, name),
      relatives: () => ({ own: definedTestsOf(lab), earlier: part.dependsOn.flatMap(definedTestsOf) }),
    }));
  const { [scopeName]: scope, ...others } = part.scopes ?? {};
  const reasons = new Map(Object.entries(scope?.beyond ?? {}));
  const hasConfiguredPoints = ({ name }: Scenario): boolean => settingsOf(name).points !== undefined;
  const isBeyond = (test: Scenario): boolean => reasons.has(test.name) && !hasConfiguredPoints(test);
  // Hidden tests come last.
  const all = [part, scope ?? {}].flatMap(listedIn).sort((a, b) => Number(a.isHidden ?? 0) - Number(b.isHidden ?? 0));
  return {
    counted: withSharedPoints(
      all.filter((test) => !isBeyond(test)),
      hasConfiguredPoints,
      scope !== undefined,
      settingsOf(OMITTED_TESTS_KEY).points,
    ),
    beyond: all.filter(isBeyond).map((test) => ({ ...test, points: 0, beyond: reasons.get(test.name)! })),
    foreign: Object.values(others)
      .flatMap(listedIn)
      .map((test) => ({ ...test, points: 0 })),
  };
}

/**
 * Returns the tests among which a lab part's audits are shared out: those that have points in the part's own
 * definition, whatever the course's settings give them.
 */
function definedTestsOf(lab: string): Scenario[] {
  if (!isLab(lab)) return [];
  const { scenarios, beyond = {} } = scopeIn(lab);
  const tests = indexBy(everyTestOf(lab), "name");
  return Object.entries({ ...labPart(lab).scenarios, ...scenarios })
    .filter(([name, { points }]) => points > 0 && !Object.hasOwn(beyond, name))
    .flatMap(([name]) => tests.get(name) ?? []);
}

/** A cache, keyed by course and then by `scope lab`. */
const testsCache = new WeakMap<Course, Map<string, Tests>>();

function testsIn(lab: string): Tests {
  if (!isLab(lab)) return { counted: [], beyond: [], foreign: [] };
  const course = currentCourse();
  const scope = currentScope();
  const lists = getOrInsert(testsCache, course, () => new Map());
  const key = `${scope} ${lab}`;
  return getOrInsert(lists, key, () => buildTests(lab, labPart(lab), scope));
}

/**
 * Returns a lab part's tests within the scope, in order. Each call returns the same objects. An unknown part has no
 * tests.
 */
export function scenariosOf(lab: string): readonly Scenario[] {
  return testsIn(lab).counted;
}

/** Returns a lab part's tests that are outside the scope. */
export function testsOutsideScope(lab: string): readonly Scenario[] {
  return testsIn(lab).beyond;
}

/** Returns a lab part's tests under all scopes, starting with those of the active one. */
export function everyTestOf(lab: string): readonly Scenario[] {
  const { counted, beyond, foreign } = testsIn(lab);
  return [...counted, ...beyond, ...foreign];
}

/** Whether a safety violation or a failed extra run costs a percentage of a lab part's points. */
export function hasDeductions(): boolean {
  return currentCourse().grading.deductions ?? true;
}

/** Returns the points of a lab part's hidden tests, which a handout doesn't include. */
export function hiddenTestPoints(lab: string): number {
  const visiblePoints = sumBy(scenariosOf(lab), ({ points }) => points);
  return isLab(lab) ? Math.max(0, LAB_POINTS - visiblePoints) : 0;
}

/** Finds a scenario by name, including unlisted ones: generated scenarios, and a student's loaded tests. */
export function findScenario(lab: string, name: string): Scenario | undefined {
  const found = everyTestOf(lab).find((scenario) => scenario.name === name) ?? ownTest(lab, name);
  if (found !== undefined || !isLab(lab)) return found;
  const { search } = labPart(lab);
  // A token from an older release may name a walk as a scenario of its own. The part's first test stands in for it.
  const oldWalk = OLD_WALKS.test(name) ? scenariosOf(lab).at(0) : undefined;
  const definition =
    (oldWalk && { ...oldWalk, title: "random faults" }) ??
    findByHandScenario(labPart(lab), name) ??
    (search && findExploreScenario(name, search));
  return definition && { ...definition, ...inheritedFields(lab, name) };
}

/** Whether the course has a playground with this lab part. */
export function isInPlayground(lab: string): boolean {
  return currentCourse().playground !== "" && isLab(lab);
}
