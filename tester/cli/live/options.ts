/** Code shared by the live commands: options, compiling the program, and the data folder. */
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
import { startedWith, type LiveFacts } from "../../live/record/record";
import type { DiskKind } from "../../live/live-process";
import type { Program } from "../../engine/realm/program";
import { compile } from "../../run/gate/compile";
import { checkLab } from "../../course/choose-tests";
import { labPart } from "../../course/registry";
import { chooseSeed, integerIn } from "../choose";
import { protocolFor } from "../choose-protocol";
import { terminalReport } from "../output";
import { say } from "../say";
import { checkImpl } from "../submission";
import { clearFolder } from "./clear-folder";

export interface LiveAsked {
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
export async function programFor({
  impl,
  lab,
  protocol,
}: Pick<LiveAsked, "impl" | "lab" | "protocol">): Promise<Program | undefined> {
  checkLab(lab);
  const spoken = protocolFor([lab], { impl, protocol });
  const folder = checkImpl(impl, spoken);
  const compiled = await compile(folder, labPart(lab).role, spoken);
  if (compiled.ok) return compiled.program;
  terminalReport(folder).problems(compiled.problems);
  return undefined;
}

export function addressesIn(hosts: string): string[] {
  return hosts.split(",").map((each) => {
    const address = each.trim();
    if (address.toLowerCase() === "here") return "here";
    if (/^[^\s;/]+$/.test(address) && URL.canParse(`tcp://${address}`)) return address;
    throw new UsageError(
      `"${address}" is not a valid host. --hosts takes a comma-separated list such as here,alice:7110.`,
    );
  });
}

export function factsFor({ lab, servers, seed, maxRaftState, hosts }: LiveAsked): LiveFacts {
  const count = hosts === undefined ? servers : String(addressesIn(hosts).length);
  return {
    lab,
    servers: integerIn(count, 1, SERVERS_MAX, "a number of servers"),
    seed: chooseSeed(seed),
    maxRaftState: integerIn(maxRaftState, -1, 999_999_999, "a number of bytes"),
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
export async function remoteServers({ hosts }: LiveAsked, data: string, program: Program): Promise<RemoteServer[]> {
  const remote: RemoteServer[] = [];
  const file = join(data, CLUSTER_ID);
  for (const [id, address] of (hosts === undefined ? [] : addressesIn(hosts)).entries()) {
    if (address === "here") continue;
    mkdirSync(data, { recursive: true });
    if (!existsSync(file)) writeFileSync(file, newClusterId());
    remote.push({ address, secret: sharedSecret(), cluster: readFileSync(file, "utf8"), name: `S${id}`, data });
  }
  for (const each of remote) await RemoteProcess.copyRecord(each, program);
  return remote;
}

export function diskFor({ disk }: LiveAsked): DiskKind {
  if (disk === "real" || disk === "lossy") return disk;
  throw new UsageError(`There is no disk type "${disk}". Use real or lossy.`);
}

/**
 * Clears the data folder if the code or the options have changed, or if the lab part's servers needn't survive the
 * restart that continuing amounts to. A folder given with `--data` is cleared only by `--fresh`.
 */
export async function prepare(
  data: string,
  { fresh, data: named }: LiveAsked,
  program: Program,
  facts: LiveFacts,
): Promise<void> {
  if ((await ask(data, "status", [])) !== undefined)
    throw new UsageError(
      `A live cluster is already running in ${data}. Stop it with Ctrl-C, or name another folder with --data.`,
    );
  if (named !== undefined && hasForeignFiles(data))
    throw new UsageError(
      `${data} contains files that don't belong to a live cluster. Name a new or empty folder with --data.`,
    );
  const before = existsSync(join(data, "facts.json")) ? startedWith(data) : { facts, program };
  const isOther = before.program.hash !== program.hash || JSON.stringify(before.facts) !== JSON.stringify(facts);
  if (isOther && named !== undefined && !fresh)
    throw new UsageError(`${data} holds data from another submission or different options. Use --fresh to delete it.`);
  if (isOther && !fresh)
    say(line`The code or the options have changed since last time, so the servers start with empty disks.`);
  if (isOther || fresh || isVolatile(named, facts)) clearFolder(data, { keepsRecording: !fresh });
}

/** Whether the default folder is used for a lab part whose servers needn't save anything. */
function isVolatile(named: string | undefined, { lab }: LiveFacts): boolean {
  return named === undefined && labPart(lab).search?.mayCrash === false;
}

/** Whether the folder has files but wasn't created by a cluster. */
function hasForeignFiles(folder: string): boolean {
  if (!existsSync(folder) || readdirSync(folder).length === 0) return false;
  return !["facts.json", CLUSTER_ID].some((name) => existsSync(join(folder, name)));
}
