/**
 * The scenario that a user drives by hand in the playground: `2c/by-hand-5/7+u…`. It makes no demands, so only laws
 * check it.
 *
 * It is no extra run. Like the scenarios of `explore`, it is in this module because the registry finds it by name.
 */
import type { Clerk } from "../engine/cluster/clerk";
import { engineOf, type ClusterSetting } from "../engine/cluster/cluster";
import { buildGroups } from "../engine/cluster/layout";
import type { Hold } from "../engine/cluster/verbs";
import { dropMessage, holdMessage, timeOut } from "../engine/faults/single-steps";
import { slow } from "../engine/net/profile";
import type { Move } from "../engine/trace/moves";
import { allowedMoves, parseByHandSize, type HandRules } from "./hand-rules";
import type { LabPart } from "./lab-part";
import { faultsOf, scenario, type ScenarioContext, type ScenarioDefinition } from "./scenario";

export const COMMAND_LABEL = "cmd";

const SIZES = [1, 2, 3, 4, 5, 6, 7];

/** Returns the tests that aren't hidden. Students have only these, and must get the same `HandRules` as the grader. */
function publicTests({ scenarios }: LabPart): ScenarioDefinition[] {
  return Object.values(scenarios).filter(({ isHidden }) => !isHidden);
}

export function handRulesOf(part: LabPart): HandRules {
  const { service, search } = part;
  const tests = publicTests(part);
  // For each test with groups: its number of servers, and those of them that run no Raft replica ("plain" servers).
  const layouts = tests.flatMap((test) => {
    const groups = buildGroups({ ...test, service: service?.interface });
    return groups === undefined
      ? []
      : [[test.servers, groups.flatMap(({ servers, isPlain }) => (isPlain ? servers : []))] as const];
  });
  const others = Object.entries(service?.interface.otherClients ?? {}).map(
    ([name, { operations }]) => [name, operations] as const,
  );
  return {
    // Without groups, any size is allowed. With groups, the size must match a test, whose layout of groups is then
    // used.
    sizes: layouts.length === 0 ? SIZES : [...new Set(layouts.map(([size]) => size))].sort((a, b) => a - b),
    // Reversed, so that the first test of each size wins.
    plain: Object.fromEntries(layouts.reverse()),
    mayStart: service === undefined && (search?.mayStart ?? true),
    mayRestart: search?.mayCrash ?? tests.some((test) => faultsOf(test).includes("restart")),
    maySnapshot: tests.some(({ snapshotEvery }) => snapshotEvery !== undefined),
    clients: service === undefined ? {} : { "": service.interface.operations, ...Object.fromEntries(others) },
  };
}

/**
 * Returns the cluster's settings. All servers boot at once, and messages are slow enough to click on. The other
 * settings come from the lab part's tests.
 *
 * Messages take 8 to 12 ms, so most moves can fall on whole milliseconds, and two messages rarely arrive together.
 */
export function handSetupOf(part: LabPart, servers: number): ClusterSetting {
  const firstSettingOf = (field: "snapshotEvery" | "maxRaftState"): number | undefined =>
    publicTests(part).find((test) => test[field] !== undefined)?.[field];
  const snapshotEvery = firstSettingOf("snapshotEvery");
  const maxRaftState = firstSettingOf("maxRaftState");
  const groups = publicTests(part).find((test) => test.servers === servers && test.groups !== undefined)?.groups;
  return { servers, groups, network: slow, bootWithinMs: 0, snapshotEvery, maxRaftState };
}

/**
 * Returns the by-hand scenario with this name, if any. It plays the moves in the run's edits, or `defaultMoves` if
 * there are none.
 */
export function findByHandScenario(
  part: LabPart,
  name: string,
  defaultMoves: readonly Move[] = [],
): ScenarioDefinition | undefined {
  const servers = parseByHandSize(name);
  if (servers === undefined) return undefined;
  const rules = handRulesOf(part);
  if (!rules.sizes.includes(servers)) return undefined;
  return scenario("driven by hand", { ...handSetupOf(part, servers), points: 0, shows: [] }, async (context) => {
    const player = new MovePlayer(context);
    const { edits, size } = engineOf(context.cluster);
    for (const move of allowedMoves(edits.last("moves")?.moves ?? defaultMoves, rules, size)) await player.make(move);
  });
}

/**
 * Executes moves. playground/hand/test-file.ts generates the same calls as source code, and a test checks that the two
 * agree.
 */
class MovePlayer {
  private readonly clerks: Clerk[] = [];
  private readonly holds: Hold[] = [];

  constructor(private readonly context: ScenarioContext) {}

  /** Executes one move. A move that no longer applies does nothing, such as crashing a server that is already down. */
  async make(move: Move): Promise<unknown> {
    const { cluster, clients } = this.context;
    switch (move.kind) {
      case "wait":
        return cluster.sleep(move.us / 1_000);
      case "heal":
        return cluster.heal();
      case "clerk":
        return this.clerks.push(await (move.client === "" ? clients.clerk() : clients.other(move.client)));
      case "ask": {
        const clerk = this.clerks[move.node - cluster.size];
        if (clerk.open === undefined) void clerk.ask(move.op, ...move.args);
        return undefined;
      }
      case "release":
        return cluster.release(this.holds[move.hold]);
      case "discard":
        return this.holds[move.hold].drop();
      default:
        return "node" in move ? this.playNodeMove(move) : this.playLinkMove(move);
    }
  }

  private playNodeMove({ kind, node }: Exclude<Extract<Move, { node: number }>, { kind: "ask" }>): unknown {
    const { cluster, demands } = this.context;
    if (kind === "restart") return cluster.boot(node);
    if (kind === "timeOut") return timeOut(cluster, node);
    if (kind === "command") return demands.tryAt(node, cluster.command(COMMAND_LABEL));
    return cluster[kind](node);
  }

  private playLinkMove(move: Extract<Move, { from: number }>): void {
    const { cluster } = this.context;
    const { kind, from, to } = move;
    if (kind === "hold") {
      this.holds.push(holdMessage(cluster, move));
      return;
    }
    if (kind === "drop") return dropMessage(cluster, move);
    const verb = kind === "mend" ? "mend" : "cut";
    cluster[verb](from, to);
    if (kind !== "cutOneWay") cluster[verb](to, from);
  }
}
