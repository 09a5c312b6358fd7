/**
 * The commands that control a running cluster, from another terminal or from its page. Each is a verb with arguments.
 */
import { UsageError } from "../base/usage-error";
import type { NodeId } from "../engine/trace/event";
import type { LiveCluster } from "./live-cluster";
import { loopback, networkNamed } from "./networks";

type Verb = (cluster: LiveCluster, args: readonly string[]) => Promise<string> | string;

function parseServer(cluster: LiveCluster, arg: string | undefined): NodeId {
  const id = /^S\d+$/i.test(arg ?? "") ? Number(arg!.slice(1)) : -1;
  if (cluster.servers[id] !== undefined) return id;
  const names = cluster.servers.map((server) => cluster.name(server.id)).join(", ");
  throw new UsageError(
    arg === undefined ? `Name a server: ${names}.` : `There is no server ${arg}. The servers are ${names}.`,
  );
}

function forEachServer(resultState: string, act: (cluster: LiveCluster, id: NodeId) => Promise<unknown> | void): Verb {
  return async (cluster, args) => {
    const ids = args.length === 0 ? [parseServer(cluster, undefined)] : args.map((arg) => parseServer(cluster, arg));
    await Promise.all(ids.map((id) => act(cluster, id)));
    return `${ids.map((id) => cluster.name(id)).join(", ")} ${ids.length === 1 ? "is" : "are"} ${resultState}.`;
  };
}

/** Separates a server from the others. Clients still reach it, so a deposed leader takes commands that never commit. */
function cutOff(cluster: LiveCluster, id: NodeId): void {
  const all = cluster.servers.map((server) => server.id);
  const areLinked = (a: NodeId, b: NodeId): boolean => cluster.isOpen(a, b) || cluster.isOpen(b, a);
  // A partition replaces the one before, so it must list the servers that are alone already.
  const alone = all.filter((each) => each === id || all.every((other) => other === each || !areLinked(each, other)));
  const rest = all.filter((each) => !alone.includes(each));
  cluster.partition(...alone.map((each) => [each]), ...(rest.length > 0 ? [rest] : []));
}

function cut(cluster: LiveCluster, args: readonly string[]): string {
  const from = parseServer(cluster, args[0]);
  if (args.length === 1) {
    cutOff(cluster, from);
    return `${cluster.name(from)} is cut off from the other servers. Clients still reach it.`;
  }
  const to = parseServer(cluster, args[1]);
  cluster.cut(from, to);
  return `Messages from ${cluster.name(from)} no longer reach ${cluster.name(to)}.`;
}

function setLoss(cluster: LiveCluster, [arg = ""]: readonly string[]): string {
  const percent = /^\d{1,3}%?$/.test(arg) ? parseInt(arg, 10) : -1;
  if (percent < 0 || percent > 100) throw new UsageError("Specify the percentage of messages to drop, such as 10.");
  cluster.become(
    percent === 0 ? loopback : { ...loopback, name: `one that loses ${percent} %`, losePpm: percent * 10_000 },
  );
  return `The network now drops ${percent}% of messages.`;
}

const VERBS: Readonly<Record<string, Verb>> = {
  kill: forEachServer("killed", (cluster, id) => cluster.kill(id)),
  restart: forEachServer("up", (cluster, id) => cluster.restart(id)),
  pause: forEachServer("paused", (cluster, id) => cluster.pause(id)),
  resume: forEachServer("running again", (cluster, id) => cluster.resume(id)),
  cut,
  heal: (cluster) => {
    cluster.heal();
    return "All links are open.";
  },
  loss: setLoss,
  network: (cluster, [name = ""]) => {
    const network = networkNamed(name);
    cluster.become(network);
    return `The network is now ${network.name}.`;
  },
};

/** Executes a command, and returns a confirmation for the user. @throws UsageError if the command is invalid */
export async function steer(cluster: LiveCluster, verb: string, args: readonly string[]): Promise<string> {
  if (!Object.hasOwn(VERBS, verb))
    throw new UsageError(`There is no command ${verb}. The commands are ${Object.keys(VERBS).join(", ")}.`);
  return VERBS[verb](cluster, args);
}
