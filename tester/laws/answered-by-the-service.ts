import { brief } from "../engine/trace/brief";
import { nameOf, type EventOf, type NodeId } from "../engine/trace/event";
import type { Majority } from "../engine/trace/majority";
import { isWrite, formatCall } from "../engine/trace/operations";
import type { HappenedBefore } from "./happened-before";
import type { ViolationDetails, Law } from "./law";

/** An operation in progress, and the clerk's logical time (its epoch; see happened-before.ts) when it started. */
interface PendingOperation {
  invoke: EventOf<"invoke">;
  epoch: number;
}

/**
 * Checks that a clerk's result came from a server. A write may return only after a majority stores it and a server has
 * applied it (Raft §5.3, §8). A read may come from a single server that knows that it is still the leader. Appending an
 * empty string changes nothing, so it counts as a read.
 *
 * A clerk that answered from memory would need leases, which the labs don't ask for. Entries must go through the
 * `ApplyChannel`, or a store with quorum reads and writes but no log would pass.
 */
export const answeredByTheService: Law = {
  name: "answered-by-the-service",
  title: "A clerk's answer comes from the service",
  source: "Raft §5.3, §8",
  kind: "other",
  watches: ["invoke", "ok"],
  // Creates the checker for one run, which gets each event and returns a violation or undefined.
  fold: ({ servers }, causality, { committed: majority }) => {
    const open = new Map<number, PendingOperation>();
    return (event) => {
      if (event.kind === "invoke") open.set(event.operation, { invoke: event, epoch: causality.epochOf(event.server) });
      if (event.kind !== "ok") return undefined;
      const pending = open.get(event.operation);
      open.delete(event.operation);
      return pending && checkAnswer(pending, causality, servers, majority);
    };
  },
};

function checkAnswer(
  { invoke, epoch }: PendingOperation,
  causality: HappenedBefore,
  servers: number,
  majority: Majority,
): ViolationDetails | undefined {
  const { server: clerk, value } = invoke;
  const operationText = `${nameOf(clerk, servers)}'s ${formatCall(invoke, brief)}`;
  // The servers that heard from the clerk after the operation began, and that the clerk has heard from since, directly
  // or through others.
  const reached = causality.listReached(clerk, clerk, epoch);
  const violation = (what: string, expected: string): ViolationDetails => {
    return { servers: [clerk], what, expected, got: formatServers(reached, servers) };
  };
  if (reached.length === 0)
    return violation(`${operationText} returned, but no server had answered it.`, "an answer from a server");
  if (!isWrite(invoke) || value === "") return undefined;
  if (!majority.isMadeBy(reached)) {
    const expected = `at least ${majority.size} of ${servers} servers known to have received it${majority.weightsNote}`;
    return violation(`${operationText} was answered, but no majority could have stored it.`, expected);
  }
  if (causality.hasApplied(clerk, clerk, epoch)) return undefined;
  const what = `${operationText} was answered, but no server had applied it.`;
  const expected = "an entry that went through a server's ApplyChannel after the operation began";
  return { servers: [clerk], what, expected, got: "none" };
}

function formatServers(reached: readonly NodeId[], servers: number): string {
  return reached.length === 0 ? "none" : reached.map((id) => nameOf(id, servers)).join(", ");
}
