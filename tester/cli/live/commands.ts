/**
 * Commands for a live cluster (a submission running as real processes), while it runs or afterward, such as `raftlab
 * live kill S1`.
 */
import { existsSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { writeUserFile } from "../../base/user-path";
import { counted } from "../../base/text/counted";
import { formatFixed, line, shown, shownLine, type Shown } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { ask, readRunningFile } from "../../live/running";
import { generateLoad } from "../../live/load";
import { mergeRecords } from "../../live/record/merged-record";
import { readRunSettings } from "../../live/record/record";
import { createProgress } from "../../report/terminal/progress";
import { EXIT } from "../../run/outcome";
import { labPart } from "../../course/registry";
import { Randomness } from "../../engine/sim/random";
import { parseIntegerInRange } from "../choose";
import { checkHistory } from "../student/check-history";
import { dataFolder } from "./options";
import { say } from "../say";

const NO_CLUSTER_MESSAGE = "No live cluster is running here. Start one with raftlab live.";

/** Sends a command such as `kill S1` to the running cluster, and returns the exit code. */
export async function controlLive(verb: string, args: readonly string[], { data }: { data?: string }): Promise<number> {
  // Send an absolute path, because the cluster may have been started in another folder.
  const sent = verb === "network" ? args.map((word) => (existsSync(word) ? resolve(word) : word)) : args;
  const response = await ask(dataFolder(data), verb, sent);
  if (response === undefined) throw new UsageError(NO_CLUSTER_MESSAGE);
  if (!response.isDone) throw new UsageError(response.text);
  say(shown(response.text));
  return EXIT.pass;
}

interface LoadOptions {
  data?: string;
  clients: string;
  seconds: string;
  history?: string;
}

/** Runs `raftlab live load`: measures the running cluster's speed and checks its replies. Returns the exit code. */
export async function loadLive(options: LoadOptions): Promise<number> {
  const clients = parseIntegerInRange(options.clients, 1, 100, "a number of clients");
  const seconds = parseIntegerInRange(options.seconds, 1, 3_600, "a number of seconds");
  const data = dataFolder(options.data);
  if ((await ask(data, "status", [])) === undefined) throw new UsageError(NO_CLUSTER_MESSAGE);
  if (labPart(readRunSettings(data).facts.lab).role !== "kv")
    throw new UsageError("A load test needs the key/value service. Start the cluster with raftlab live --lab 3a.");
  const bar = createProgress(process.stderr, "seconds");
  const progress = (share: number): void => bar.update(Math.min(seconds, Math.floor(share * seconds)), seconds);
  const randomness = new Randomness(process.pid);
  const { port } = readRunningFile(data)!;
  const { latenciesMs, unanswered, history } = await generateLoad({
    port,
    clients,
    forMs: seconds * 1_000,
    randomness,
    progress,
  });
  bar.clear();
  const percentile = (share: number): Shown => formatFixed(latenciesMs[Math.floor(latenciesMs.length * share)] ?? 0, 1);
  say(line`${Math.round(latenciesMs.length / seconds)} operations per second with ${counted(clients, "client")}`);
  say(line`Latency: median ${percentile(0.5)} ms, 99th percentile ${percentile(0.99)} ms.`);
  if (unanswered > 0) say(line`${counted(unanswered, "operation")} timed out.`);
  const file = options.history ?? relative(process.cwd(), join(data, "load.edn"));
  writeUserFile(file, `${history.join("\n")}\n`);
  return checkHistory(file, { model: "auto" });
}

export function recordLive(file: string, { data }: { data?: string }): number {
  const folder = dataFolder(data);
  if (!existsSync(join(folder, "facts.json")))
    throw new UsageError("No live cluster has run here. Start one with raftlab live.");
  const events = mergeRecords(folder, file);
  say(line`${events} events written to ${shownLine(file)}. To replay them:`);
  say(line`  npx raftlab replay ${shownLine(file)}`);
  return EXIT.pass;
}
