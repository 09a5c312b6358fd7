/**
 * Code shared by the `raftlab live` commands, which run a submission as real processes: their options, compiling the
 * program, and the cluster's data folder.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { BUILT } from "../../base/outputs";
import { line } from "../../base/text/shown";
import { projectRoot } from "../../base/kit-root";
import { UsageError } from "../../base/usage-error";
import { ask } from "../../live/running";
import { newClusterId } from "../../live/remote/host-messages";
import { RemoteProcess, type RemoteServer } from "../../live/remote/remote-process";
import { SECRET } from "../../live/node-messages";
import { readRunSettings, type LiveFacts } from "../../live/record/record";
import type { DiskKind } from "../../live/live-process";
import type { Program } from "../../engine/runtime/program";
import { compile } from "../../run/gate/compile";
import { checkLab } from "../../course/choose-tests";
import { labPart } from "../../course/registry";
import { chooseSeed, parseIntegerInRange } from "../choose";
import { resolveProtocol } from "../choose-protocol";
import { createTerminalReport } from "../output";
import { say } from "../say";
import { resolveSubmission } from "../submission";
import { clearFolder } from "./clear-folder";

export interface LiveCommandOptions {
  impl: string;
  lab: string;
  protocol?: string;
  servers: string;
  seed: string;
  maxRaftState: string;
  port: string;
  net: string;
  disk: string;
  data?: string;
  fresh?: boolean;
  respawn?: boolean;
  hosts?: string;
}

const SERVERS_MAX = 9;
/** The file that stores the ID by which other machines know the cluster. */
const CLUSTER_ID = "cluster-id";
const SECRET_MIN = 8;

export function dataFolder(data: string | undefined): string {
  return data ?? join(projectRoot(), BUILT, "live");
}

/** Returns the compiled submission. If it doesn't compile, prints the errors and returns undefined. */
export async function compileForLive({
  impl,
  lab,
  protocol,
}: Pick<LiveCommandOptions, "impl" | "lab" | "protocol">): Promise<Program | undefined> {
  checkLab(lab);
  const chosenProtocol = resolveProtocol([lab], { impl, protocol });
  const folder = resolveSubmission(impl, chosenProtocol);
  const compiled = await compile(folder, labPart(lab).role, chosenProtocol);
  if (compiled.ok) return compiled.program;
  createTerminalReport(folder).problems(compiled.problems);
  return undefined;
}

export function parseHosts(hosts: string): string[] {
  return hosts.split(",").map((each) => {
    const address = each.trim();
    if (address.toLowerCase() === "here") return "here";
    if (/^[^\s;/]+$/.test(address) && URL.canParse(`tcp://${address}`)) return address;
    throw new UsageError(
      `"${address}" is not a valid host. --hosts takes a comma-separated list such as here,alice:7110.`,
    );
  });
}

/** Parses the settings that the data folder stores in facts.json. With `--hosts`, there is one server per host. */
export function parseLiveFacts({ lab, servers, seed, maxRaftState, hosts }: LiveCommandOptions): LiveFacts {
  const count = hosts === undefined ? servers : String(parseHosts(hosts).length);
  return {
    lab,
    servers: parseIntegerInRange(count, 1, SERVERS_MAX, "a number of servers"),
    seed: chooseSeed(seed),
    maxRaftState: parseIntegerInRange(maxRaftState, -1, 999_999_999, "a number of bytes"),
    ...(hosts !== undefined && { hosts }),
  };
}

/** Returns the secret that all machines of a cluster share. @throws UsageError */
export function sharedSecret(): string {
  const secret = process.env[SECRET] ?? "";
  if (secret.length >= SECRET_MIN) return secret;
  throw new UsageError(
    `Set ${SECRET} to the same secret of at least ${SECRET_MIN} characters on every machine. Anyone who knows it can run code on those machines.`,
  );
}

/** Lists the servers on other machines, and fetches their new events. @throws UsageError if a machine is unreachable */
export async function connectRemoteServers(
  { hosts }: LiveCommandOptions,
  data: string,
  program: Program,
): Promise<RemoteServer[]> {
  const remote: RemoteServer[] = [];
  const file = join(data, CLUSTER_ID);
  for (const [id, address] of (hosts === undefined ? [] : parseHosts(hosts)).entries()) {
    if (address === "here") continue;
    mkdirSync(data, { recursive: true });
    if (!existsSync(file)) writeFileSync(file, newClusterId());
    remote.push({ address, secret: sharedSecret(), cluster: readFileSync(file, "utf8"), name: `S${id}`, data });
  }
  for (const each of remote) await RemoteProcess.copyRecord(each, program);
  return remote;
}

export function parseDiskKind({ disk }: LiveCommandOptions): DiskKind {
  if (disk === "real" || disk === "lossy") return disk;
  throw new UsageError(`There is no disk type "${disk}". Use real or lossy.`);
}

/**
 * Clears the data folder if the code or the options have changed. It also clears it if the lab part doesn't require
 * persistence, because continuing with old data would amount to a restart. A folder given with `--data` is cleared only
 * by `--fresh`.
 */
export async function prepareDataFolder(
  data: string,
  { fresh, data: chosenFolder }: LiveCommandOptions,
  program: Program,
  facts: LiveFacts,
): Promise<void> {
  if ((await ask(data, "status", [])) !== undefined)
    throw new UsageError(
      `A live cluster is already running in ${data}. Stop it with Ctrl-C, or name another folder with --data.`,
    );
  if (chosenFolder !== undefined && hasForeignFiles(data))
    throw new UsageError(
      `${data} contains files that don't belong to a live cluster. Name a new or empty folder with --data.`,
    );
  const before = existsSync(join(data, "facts.json")) ? readRunSettings(data) : { facts, program };
  const hasChanged = before.program.hash !== program.hash || JSON.stringify(before.facts) !== JSON.stringify(facts);
  if (hasChanged && chosenFolder !== undefined && !fresh)
    throw new UsageError(`${data} holds data from another submission or different options. Use --fresh to delete it.`);
  if (hasChanged && !fresh)
    say(line`The code or the options have changed since last time, so the servers start with empty disks.`);
  if (hasChanged || fresh || (chosenFolder === undefined && !mayCrash(facts.lab)))
    clearFolder(data, { keepsRecording: !fresh });
}

/** Whether a lab part's servers must survive a crash. If not, they needn't save anything. */
export function mayCrash(lab: string): boolean {
  return labPart(lab).search?.mayCrash ?? true;
}

/** Whether the folder has files but wasn't created by a cluster. */
function hasForeignFiles(folder: string): boolean {
  if (!existsSync(folder) || readdirSync(folder).length === 0) return false;
  return !["facts.json", CLUSTER_ID].some((name) => existsSync(join(folder, name)));
}
