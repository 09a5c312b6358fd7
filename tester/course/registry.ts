/** The lab parts of `labs/labs.ts` and their scenarios, by name. */
import * as listed from "../../labs/labs";
import { playground, raft, tests } from "../../raftlab.config";
import { familyOf } from "../protocols/family";
import { carriedFrom, type LabPart } from "./lab-part";
import { withSharedPoints } from "./added";
import { explored } from "./explored";
import type { Scenario } from "./scenario";
import { walkIn } from "./walks";
import measured from "./grade-seeds.json";

/** The protocol that the labs are about, where nobody says another: Raft, or the dialect of it that the course has chosen. */
export const DEFAULT_PROTOCOL: string = raft;

/** The name of a lab part. */
export type Lab = keyof typeof listed;

const PARTS: Readonly<Record<Lab, LabPart>> = listed;

/** The lab parts, in the order in which they are done. */
export const labs = Object.keys(PARTS).sort() as readonly Lab[];

/** Seeds of the grade tier, by the test's name; `make seeds` writes them. */
const gradeSeeds: Readonly<Record<string, number>> = measured;

const named = new Map<string, readonly Scenario[]>(
  labs.map((lab) => {
    const set = (name: string): (typeof tests)[string] => {
      const grade = gradeSeeds[`${lab}/${name}`];
      return { ...(grade !== undefined && { grade }), ...tests[`${lab}/${name}`] };
    };
    const stories = Object.entries(PARTS[lab].scenarios);
    const own = stories.map(([name, story]) => ({ ...story, ...set(name), ...carriedFrom(PARTS[lab]), lab, name }));
    return [lab, withSharedPoints(own, ({ name }) => set(name).points !== undefined)];
  }),
);

export function isLab(name: string): name is Lab {
  return named.has(name);
}

/** @throws Error where there is no such lab part */
export function labPart(name: string): LabPart {
  if (!isLab(name)) throw new Error(`there is no lab part "${name}"`);
  return PARTS[name];
}

/** The protocol that servers speak in a lab part, where nobody says another; Raft in one that doesn't exist. */
export function protocolOfLab(name: string): string {
  const { protocol } = isLab(name) ? PARTS[name] : { protocol: DEFAULT_PROTOCOL };
  return protocol === familyOf(DEFAULT_PROTOCOL) ? DEFAULT_PROTOCOL : protocol;
}

/** The protocol that is built in all of these lab parts; `undefined` where there are several, or none. */
export function protocolBuiltIn(names: readonly string[]): string | undefined {
  const built = new Set(names.filter((name) => labPart(name).role === "raft").map(protocolOfLab));
  return built.size === 1 ? [...built][0] : undefined;
}

/** The lab parts in which a protocol is built, and the k/v service over it. */
export function labsAbout(protocol: string): readonly Lab[] {
  return labs.filter((lab) => PARTS[lab].protocol === familyOf(protocol) || PARTS[lab].role === "kv");
}

/** The lab parts of the protocol that the labs are about: what is meant where nobody names any. */
export const defaultLabs = labsAbout(DEFAULT_PROTOCOL);

/** A lab's scenarios, in order, the same objects each time; none for a lab that doesn't exist. */
export function scenariosOf(lab: string): readonly Scenario[] {
  return named.get(lab) ?? [];
}

/** A scenario by its name; or the one that a search tells, which is in no list. */
export function findScenario(lab: string, name: string): Scenario | undefined {
  const found = scenariosOf(lab).find((scenario) => scenario.name === name);
  if (found !== undefined || !isLab(lab)) return found;
  const { search } = PARTS[lab];
  const story = walkIn(PARTS[lab], name) ?? (search && explored(name, search));
  return story && { ...story, ...carriedFrom(PARTS[lab]), lab, name };
}

/** Whether the course has a playground with this lab part. */
export function isOnline(lab: string): boolean {
  return playground !== "" && protocolOfLab(lab) === DEFAULT_PROTOCOL;
}
