/** Runs one of the simulator's scenarios on real processes. */
import { rmSync } from "node:fs";
import { ClusterEngine } from "../engine/cluster/cluster";
import { reliable } from "../engine/net/profile";
import type { Program } from "../engine/runtime/program";
import { createMonitor } from "../run/create-monitor";
import { protocolOf } from "../protocols/protocols";
import { describeMachineError } from "../base/machine-error";
import { driveScenario } from "../run/drive-scenario";
import { unreachableMaxMs } from "../run/limits";
import type { Scenario } from "../course/scenario";
import { Edits } from "../engine/trace/edits";
import type { EventData, NodeId } from "../engine/trace/event";
import { LiveCluster, type LiveOptions } from "./live-cluster";
import { mergeRecords } from "./record/merged-record";
import { loopback } from "./networks";
import { RealHost } from "./real-host";

export interface RealRun {
  program: Program;
  scenario: Scenario;
  seed: number;
  /** The path for the merged record. The cluster's files go into a temporary folder next to it. */
  file: string;
  signal: AbortSignal;
}

function refuseRealm(): never {
  throw new Error("a real server runs in its own process, so it has no realm here");
}

type LiveSetting = Pick<LiveOptions, "program" | "disk" | "facts" | "network">;

function liveSettingOf(program: Program, scenario: Scenario, seed: number): LiveSetting {
  const { lab, name, servers, network, maxRaftState = -1 } = scenario;
  const facts = { lab, scenario: name, servers, seed, maxRaftState };
  return { program, disk: "real", facts, network: network === reliable ? loopback : network };
}

/**
 * Runs the scenario. If it stops early because the cluster wasn't in the state that one of its phases needed, returns
 * the error message.
 */
export async function runReal({ program, scenario, seed, file, signal }: RealRun): Promise<string | undefined> {
  const data = `${file}.d`;
  rmSync(data, { recursive: true, force: true });
  const protocol = protocolOf(program.protocol);
  let host!: RealHost;
  let isAborted = false;
  const abortRun = (): void => {
    isAborted = true;
    cluster.stop();
  };
  const live = new LiveCluster({
    ...liveSettingOf(program, scenario, seed),
    data,
    onEffect: (node, effect) => {
      host.handleEffect(node, effect);
      if (effect[0] === "throw") abortRun();
    },
    gone: (node) => host.handleExit(node),
  });
  const restoredIndexOf = (id: NodeId): number => cluster.server(id).restored;
  const monitor = createMonitor(scenario, protocol, { requires: [], isReal: true, restoredIndexOf });
  const see = (event: EventData): void => monitor.see({ ...event, n: 0, atUs: live.clock.nowUs });
  const record = (event: EventData): void => {
    if (event.kind === "end") return;
    see(event);
    live.recordEvent(event);
    // The cluster has failed to make the progress that the scenario requires in time.
    if (event.kind === "unmet") abortRun();
  };
  // `cluster` is what the scenario drives, as in a simulated run. It reaches the processes of `live` through `host`.
  const cluster = new ClusterEngine({
    ...scenario,
    seed,
    record,
    progress: monitor,
    edits: new Edits(),
    role: program.role,
    service: program.service,
    differences: protocol.differences,
    voting: protocol.voting,
    unreachableMaxMs: unreachableMaxMs(program.role),
    realm: refuseRealm,
    real: { clock: live.clock, host: (options) => (host = new RealHost(live, { ...options, record: see })) },
  });
  signal.addEventListener("abort", abortRun);
  let scenarioError: string | undefined;
  try {
    await live.open();
    await driveScenario(cluster, scenario, record, () => isAborted);
  } catch (error) {
    if (describeMachineError(error) !== undefined) throw error;
    scenarioError = (error as Error).message;
  } finally {
    signal.removeEventListener("abort", abortRun);
    await live.stop();
  }
  mergeRecords(data, file);
  rmSync(data, { recursive: true, force: true });
  return scenarioError;
}
