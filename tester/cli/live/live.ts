/** `raftlab live`: runs the submission as real processes until Ctrl-C. */
import { withoutColors } from "../../base/text/colors";
import { counted } from "../../base/text/counted";
import { line, paragraph, shown, shownLine, type Shown } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import type { LawResult } from "../../laws/violation";
import { describeViolation, PageHandler } from "../../live/page-handler";
import { Guard } from "../../live/record/guard";
import { networkNamed } from "../../live/networks";
import { Session } from "../../live/session";
import type { HttpHandler } from "../../live/http-service";
import { toThrown } from "../../engine/runtime/thrown";
import type { Effect } from "../../engine/runtime/mailbox";
import type { Program } from "../../engine/runtime/program";
import { fitToWidth, terminalWidthOf } from "../../report/terminal/wrap";
import { RAFT_NUMBERS, type Numbers } from "../../engine/trace/numbers";
import { protocolOf } from "../../protocols/protocols";
import { EXIT } from "../../run/outcome";
import { labNames, labPart } from "../../course/registry";
import { nameOf, formatSeconds, describeTodo, type NodeId, type Thrown } from "../../engine/trace/event";
import { parseIntegerInRange } from "../choose";
import { interruptSignal } from "../interrupt";
import {
  dataFolder,
  parseDiskKind,
  parseLiveFacts,
  connectRemoteServers,
  prepareDataFolder,
  compileForLive,
  type LiveCommandOptions,
} from "./options";
import { pictureHandler } from "./picture";
import { paintOfOutput, say } from "../say";

const RESPAWN_MS = 1_000;
const PORT_MAX = 65_535;

/**
 * Starts the cluster and its web page, prints the servers' events, and returns the exit code. The cluster stops on
 * Ctrl-C, or when a server reaches a `todo` of the starter code.
 */
export async function live(options: LiveCommandOptions): Promise<number> {
  // The facts are the settings that a recording needs for its replay: the lab part, the number of servers, the seed and
  // so on.
  const facts = parseLiveFacts(options);
  const port = parseIntegerInRange(options.port, 0, PORT_MAX, "a port");
  const network = networkNamed(options.net);
  const program = await compileForLive(options);
  if (program === undefined) return EXIT.fail;
  const data = dataFolder(options.data);
  await prepareDataFolder(data, options, program, facts);
  const remote = await connectRemoteServers(options, data, program);
  let isOver = false;
  // Resolves with the error of the `todo` that a server reached, or with undefined on Ctrl-C.
  const { promise, resolve: end } = Promise.withResolvers<Thrown | undefined>();
  const ended = promise.finally(() => (isOver = true));
  interruptSignal().addEventListener("abort", () => end(undefined));
  const paint = paintOfOutput();
  const printEvent = (node: NodeId, what: Shown): void => {
    if (isOver) return;
    const text = line`${formatSeconds(session.cluster.clock.nowUs)}  ${nameOf(node, facts.servers)} ${what}`;
    say(paint.nodeName(text));
    page.addNotice(text);
  };
  const onEffect = (node: NodeId, effect: Effect): void => {
    if (effect[0] === "throw" && toThrown(effect).todo !== undefined) return end(toThrown(effect));
    const description = describeEffect(effect, protocolOf(program.protocol).numbers);
    if (description !== undefined) printEvent(node, description);
  };
  const gone = (node: NodeId, how: string): void => {
    printEvent(node, line`is down (${shown(how)})`);
    // Only servers are restarted. The ids from `facts.servers` up belong to clients.
    if (options.respawn && !isOver && node < facts.servers)
      setTimeout(() => void session.cluster.restart(node), RESPAWN_MS);
  };
  const session = new Session({ program, facts, data, network, disk: parseDiskKind(options), remote, onEffect, gone });
  const page = new PageHandler(session);
  let reachedTodo: Thrown | undefined;
  try {
    const boundPort = await startSession(session, port, [page.handle, pictureHandler(session, options.impl)]);
    // If a server hit a `todo` while booting, `isOver` is already set.
    if (!isOver) {
      say(formatGreeting(session, program, facts.lab, boundPort));
      // The guard checks the laws against the recording while the cluster runs.
      page.guard = new Guard(session.cluster, data);
      void page.guard.run().then((violation) => violation !== undefined && !isOver && say(formatViolation(violation)));
    }
    reachedTodo = await ended;
  } finally {
    page.guard?.end();
    await session.stop();
  }
  if (reachedTodo !== undefined) throw new UsageError(describeReachedTodo(reachedTodo));
  say(line`\nAll processes have exited. The servers' data is in ${shownLine(data)}.`);
  return EXIT.pass;
}

function formatViolation(violation: LawResult): Shown {
  return paragraph([
    fitToWidth(shown(describeViolation(violation)), terminalWidthOf(process.stdout, process.env)),
    line`To see why, run this in another terminal:`,
    line`  npx raftlab live record live.jsonl`,
    line`  npx raftlab replay live.jsonl`,
  ]);
}

function describeReachedTodo({ frames, todo }: Thrown): string {
  const [place = ""] = frames;
  const isServiceTodo = labNames().some((lab) => lab === todo!.lab && labPart(lab).role !== "raft");
  const other = isServiceTodo ? " If only the service is missing, run your Raft alone: raftlab live --lab 2c." : "";
  return `Not written yet: ${describeTodo(todo!)} (${place.trim()}).${other}`;
}

async function startSession(session: Session, port: number, handlers: readonly HttpHandler[]): Promise<number> {
  try {
    return await session.start(port, handlers);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EADDRINUSE") throw error;
    throw new UsageError(`Port ${port} is in use. Choose another one with --port.`);
  }
}

function formatGreeting({ cluster, secret }: Session, { role }: Program, lab: string, port: number): Shown {
  const serverLabels = cluster.servers.map(({ id, pid }) => line`${nameOf(id, cluster.size)} (process ${pid ?? 0})`);
  const hasLog = role === "raft" && labPart(lab).search?.mayStart !== false;
  const examples =
    role === "kv"
      ? [line`  curl -X PUT localhost:${port}/kv/x -d hello`, line`  curl localhost:${port}/kv/x`]
      : [line`  curl localhost:${port}/log -d hello`, line`  curl localhost:${port}/log`];
  return paragraph([
    line`${counted(cluster.size, "server is running", "servers are running")}: ${shownLine(serverLabels.join(", "))}`,
    ...(role === "kv" || hasLog ? examples : []),
    line`Page: http://localhost:${port}/?secret=${shownLine(secret)}`,
    line`In another terminal: npx raftlab live kill S1. Press Ctrl-C to stop.`,
    line``,
  ]);
}

/**
 * Describes an effect (an action that a server reports), if the user should see it. Effects are tuples: `["state",
 * term, isLeader]`, `["log", …, text]` or `["throw", …]`. `term` is the protocol's word for a term, such as "view".
 */
function describeEffect(effect: Effect, { term }: Numbers = RAFT_NUMBERS): Shown | undefined {
  if (effect[0] === "state")
    return effect[2]
      ? line`is the leader in ${shownLine(term)} ${effect[1]}`
      : line`is in ${shownLine(term)} ${effect[1]}`;
  if (effect[0] === "log") return line`prints: ${shown(withoutColors(effect[2]))}`;
  if (effect[0] !== "throw") return undefined;
  const { text, frames } = toThrown(effect);
  return shown([text, ...frames].join("\n"));
}
