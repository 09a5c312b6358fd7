/** The ways to make a counterexample's list of steps smaller, and the measure of its size. */
import { isVoterChange } from "../../../api";
import { sumBy } from "../../../base/sum";
import { consecutive } from "../../../course/tiers";
import type { NodeId } from "../../../engine/trace/event";
import { formatSituation, isSituationText, milderThan, parseSituation } from "../../../engine/trace/situations";
import { isDelivery, filterSteps, type Step, type StepList } from "../../../engine/trace/steps";

/** Proposes smaller lists. Each is built only if it is tried. */
export type Reduction = (list: StepList) => (() => StepList)[];

/** A cluster keeps at least this many servers, so that a majority can leave one out. */
const SERVERS_MIN = 3;

const WEIGHTS: Readonly<Partial<Record<Step["kind"], number>>> = { stall: 10, duplicate: 4, wait: 2, start: 2 };

/**
 * Returns how hard a list is to read. Messages count most. The last term grows with the sizes but stays below 1, so
 * sizes only break ties.
 */
export function weightOf({ servers, snapshotBytes, steps }: StepList): number {
  const sizes = snapshotBytes + sumBy(steps, sizeOf);
  return 2 * servers + sumBy(steps, (step) => WEIGHTS[step.kind] ?? (isDelivery(step) ? 3 : 1)) - 1 / (2 + sizes);
}

function sizeOf(step: Step): number {
  if (step.kind === "commands") return step.count + step.bytes;
  if (step.kind === "ask") return JSON.stringify(step.args).length;
  if (step.kind === "wait") return Number(hasExactTime(step));
  if (step.kind !== "check") return 0;
  if (isSituationText(step.demand)) return milderThan(parseSituation(step.demand)).length;
  return step.apart.length + 1 / (1 + step.nodes.length);
}

function rounded(us: number, digits: number): number {
  return Number(us.toPrecision(digits));
}

/** A wait with a rounded time is simpler than one with the exact time of the original run. */
function hasExactTime(step: Step): boolean {
  return step.kind === "wait" && step.us !== rounded(step.us, 2);
}

/** Drops the matching steps. The final check always stays. */
function withoutSteps(list: StepList, isDropped: (step: Step, at: number) => boolean): StepList {
  return { ...list, steps: filterSteps(list.steps, (step, at) => step.kind === "check" || !isDropped(step, at)) };
}

function nodesOf(step: Step): NodeId[] {
  if (!("node" in step)) return [];
  return "peer" in step && step.peer !== undefined ? [step.node, step.peer] : [step.node];
}

function withoutNodes(list: StepList, nodes: readonly NodeId[]): StepList {
  return withoutSteps(list, (step) => nodesOf(step).some((node) => nodes.includes(node)));
}

/** Leaves out all steps of one server or clerk. */
export const dropNode: Reduction = (list) => {
  const nodes = new Set(list.steps.flatMap(nodesOf));
  return [...nodes].map((node) => () => withoutNodes(list, [node]));
};

/** Takes two servers out of the cluster, or one. */
export function smallerCluster(isAllowed: (servers: number) => boolean): Reduction {
  return (list) => {
    const all = consecutive(0, list.servers).reverse();
    const pairs = all.flatMap((id) => consecutive(0, id).map((other) => [id, other]));
    return [...pairs, ...all.map((id) => [id])]
      .filter(({ length }) => list.servers - length >= SERVERS_MIN && isAllowed(list.servers - length))
      .map((gone) => () => withoutServers(list, gone));
  };
}

function withoutServers(list: StepList, gone: readonly NodeId[]): StepList {
  const idOf = (node: NodeId): NodeId => node - gone.filter((id) => id < node).length;
  return { ...withRenamedNodes(withoutNodes(list, gone), idOf, gone), servers: list.servers - gone.length };
}

function withRenamedNodes(list: StepList, idOf: (node: NodeId) => NodeId, gone: readonly NodeId[] = []): StepList {
  const idsOf = (nodes: readonly NodeId[]): NodeId[] => nodes.filter((id) => !gone.includes(id)).map(idOf);
  const steps = list.steps.map((step): Step => {
    if (step.kind === "wait") return { ...step, nodes: idsOf(step.nodes) };
    if (step.kind === "check") return { ...step, nodes: idsOf(step.nodes), apart: idsOf(step.apart) };
    if (step.kind === "start" && isVoterChange(step.command))
      return { ...step, node: idOf(step.node), command: { id: step.command.id, voters: idsOf(step.command.voters) } };
    if ("peer" in step && step.peer !== undefined) return { ...step, node: idOf(step.node), peer: idOf(step.peer) };
    return { ...step, node: idOf(step.node) };
  });
  return { ...list, steps };
}

/** Shortens the clerks' search for a leader: one clerk does another's work, or the servers trade places. */
export const renameNodes: Reduction = (list) => {
  const { servers, steps } = list;
  const clerks = steps.flatMap((step) => (step.kind === "clerk" && step.client === undefined ? step.node : []));
  if (clerks.length === 0) return [];
  const merges = clerks.slice(1).map((clerk, i) => (node: NodeId) => (node === clerk ? clerks[i] : node));
  const rotations = consecutive(0, servers).map(
    (by) => (node: NodeId) => (node < servers ? (node + by) % servers : node),
  );
  return [...merges, ...rotations].map((idOf) => () => withRenamedNodes(list, idOf));
};

/**
 * Leaves out what happens between two steps that are alike, such as a whole operation or a round of retries. A clerk's
 * steps are also left out alone.
 */
export function dropCycle(isStart: (step: Step) => boolean): Reduction {
  return (list) => {
    const keys = list.steps.map((step) =>
      ["kind", "node", "peer", "method"].map((field) => step[field as keyof Step]).join(),
    );
    const lists = list.steps.flatMap((first, from) => {
      const to = keys.indexOf(keys[from], from + 1);
      if (to < 0 || !isStart(first)) return [];
      const clerks = nodesOf(first).filter((node) => node >= list.servers);
      const all = (): StepList => withoutSteps(list, (_, at) => at >= from && at < to);
      const own = (): StepList =>
        withoutSteps(list, (step, at) => at >= from && at < to && nodesOf(step).includes(clerks[0]));
      return clerks.length > 0 ? [own, all] : [all];
    });
    return lists.reverse();
  };
}

/** Leaves out all messages of one method between two nodes. */
export const dropLink: Reduction = (list) => {
  const keyOf = (step: Step): string =>
    "method" in step && step.kind !== "timer"
      ? `${nodesOf(step)
          .sort((a, b) => a - b)
          .join()} ${step.method}`
      : "";
  const keys = [...new Set(list.steps.map(keyOf))].filter((key) => key !== "");
  return keys.map((key) => () => withoutSteps(list, (step) => keyOf(step) === key));
};

/** Leaves out all steps of one kind. */
export const dropKind: Reduction = (list) =>
  [...new Set(list.steps.map(({ kind }) => kind))].map(
    (kind) => () => withoutSteps(list, (step) => step.kind === kind),
  );

/** Leaves out `length` steps in a row, starting at the end and moving by `stride`. */
export function dropConsecutive(length: number, stride = length): Reduction {
  return (list) =>
    consecutive(0, Math.ceil(list.steps.length / stride)).map((i) => {
      const end = list.steps.length - i * stride;
      return () => withoutSteps(list, (_, at) => at >= end - length && at < end);
    });
}

/**
 * Leaves out one step, and the messages that follow from it. A message step's `step` field is the number, from 1, of
 * the step that its message comes from.
 */
export const dropExchange: Reduction = (list) =>
  consecutive(0, list.steps.length)
    .reverse()
    .map((first) => () => {
      const gone = new Set([first]);
      for (const [at, step] of list.steps.entries()) if ("step" in step && gone.has(step.step - 1)) gone.add(at);
      return withoutSteps(list, (_, at) => gone.has(at));
    });

function withStep(list: StepList, at: number, step: Step): StepList {
  return { ...list, steps: list.steps.with(at, step) };
}

/** Moves a server's commands to its earlier ones, so that one message can carry them all. */
export const joinCommands: Reduction = (list) =>
  list.steps.flatMap((step, at) => {
    if (step.kind !== "commands") return [];
    const first = list.steps.findLastIndex((each, i) => i < at && each.kind === "commands" && each.node === step.node);
    const earlier = list.steps[first];
    if (earlier?.kind !== "commands" || earlier.bytes !== step.bytes) return [];
    return () => {
      const joined = withStep(list, first, { ...earlier, count: earlier.count + step.count });
      // The moved commands may each cause a request, so the steps that name the earlier step's requests by `nth` shift
      // by that many.
      const steps = joined.steps.map((each) =>
        "nth" in each && "step" in each && each.step === first + 1 ? { ...each, nth: each.nth + step.count } : each,
      );
      return withoutSteps({ ...list, steps }, (_, i) => i === at);
    };
  });

/** Replaces one step with a simpler one. */
export const simplifyStep: Reduction = (list) => [
  () => ({ ...list, snapshotBytes: 0 }),
  ...list.steps.flatMap((step, at) => simplerThan(step, list).map((each) => () => withStep(list, at, each))),
];

function simplerThan(step: Step, { servers }: StepList): Step[] {
  switch (step.kind) {
    case "commands":
      return [
        ...smallerSizes(step.bytes).map((bytes) => ({ ...step, bytes })),
        ...[...smallerSizes(step.count), step.count - 1].map((count) => ({ ...step, count: Math.max(1, count) })),
      ];
    case "start":
      return [{ kind: "commands", node: step.node, count: 1, bytes: 0 }];
    case "wait":
      return [rounded(step.us, 1), rounded(step.us, 2), rounded(1.1 * step.us, 2)].map((us) => ({
        ...step,
        us: Math.round(us),
      }));
    case "duplicate":
      return [{ ...step, kind: "request" }];
    case "ask":
      return [{ ...step, args: step.args.map((arg) => (typeof arg === "string" ? arg.replace(/\.{4,}/, "") : arg)) }];
    case "check":
      if (isSituationText(step.demand))
        return milderThan(parseSituation(step.demand)).map((each) => ({ ...step, demand: formatSituation(each) }));
      return [
        { ...step, nodes: consecutive(0, servers), apart: [] },
        { ...step, apart: [] },
      ];
    default:
      return [];
  }
}

function smallerSizes(size: number): number[] {
  return [0, 1 / 2, 7 / 8].map((share) => Math.floor(size * share));
}

/** Adds up waits that follow each other. */
export const joinWaits: Reduction = (list) => [
  () => {
    const steps = [...list.steps];
    const gone = new Set<number>();
    for (const [at, step] of steps.entries()) {
      const next = steps[at + 1];
      if (step.kind !== "wait" || next?.kind !== "wait" || step.nodes.join() !== next.nodes.join()) continue;
      steps[at + 1] = { ...next, us: step.us + next.us };
      gone.add(at);
    }
    return withoutSteps({ ...list, steps }, (_, at) => gone.has(at));
  },
];
