import type { Scenario } from "../course/scenario";
import { buildGroups } from "../engine/cluster/layout";
import type { Bootable } from "../engine/runtime/mailbox";
import { TRACE_FORMAT, type EventData, type EventOf } from "../engine/trace/event";
import { languageOf } from "../submission/languages";

/** Returns a trace's first event, which identifies the run and holds the facts that laws and reports need. */
export function buildFirstEvent(
  {
    lab,
    name,
    shows,
    snapshotEvery,
    maxRaftState,
    role = "raft",
    groups,
    service,
    changesVoters,
  }: Pick<
    Scenario,
    "lab" | "name" | "shows" | "snapshotEvery" | "maxRaftState" | "role" | "groups" | "service" | "changesVoters"
  >,
  { seed, edits, servers }: Pick<EventOf<"run">, "seed" | "edits" | "servers">,
  program: Bootable["program"],
): EventData {
  const { protocol, isHunt, hasOwnMessages } = program;
  // The order of these fields affects the trace's hash.
  return {
    kind: "run",
    format: TRACE_FORMAT,
    lab,
    scenario: name,
    seed,
    edits,
    servers,
    shows,
    protocol,
    role,
    facts: {
      snapshotEvery,
      maxRaftState,
      isHunt,
      groups: buildGroups({ servers, groups, service }),
      tellsLayers: service?.tellsLayers,
      hasOwnMessages,
      hasOwnHandout: languageOf(program) && true,
      changesVoters,
    },
  };
}
