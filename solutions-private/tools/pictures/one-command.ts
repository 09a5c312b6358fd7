/** The pictures of one command, from the clerk to its answer: one for each protocol. */
import type { EventOf, TraceEvent } from "../../../tester/engine/trace/event";
import { messagesOf, type Message } from "./messages";
import { findRun } from "./scenes";
import { SpaceTime } from "./space-time";
import { Svg } from "./svg";

const CLERK = 3;

interface Command {
  leader: number;
  others: number[];
  ask: Message;
  answer: Message;
  out: Message[];
  back: Message[];
  next: Message[];
  applies: EventOf<"apply">[];
}

/** How a protocol carries a command, and what it calls that. */
interface Wording {
  scene: "command" | "operation" | "slot";
  /** Whether a message carries an entry; whether it tells what is committed. */
  carries(message: Message): boolean;
  tells(message: Message): boolean;
  title: string;
  description: string;
  leader: [name: string, what: string];
  followers: [names: [string, string], what: string];
  /** The three rounds of messages. */
  labels: [out: string, back: string, next: string];
  /** What happens to the entry at the leader, twice, and at the others, twice. */
  deeds: [appends: string, commits: string, takes: string, applies: string];
}

const appends = ({ method }: Message): boolean => method === "Raft.appendEntries";

const RAFT: Wording = {
  scene: "command",
  carries: (message) => appends(message) && message.args.entries!.length > 0,
  tells: (message) => appends(message) && message.args.entries!.length === 0,
  title: "One command of a client",
  description:
    "Time runs down. A client C sends its command to the leader L. L appends it to its log and sends it to the followers F1 and F2. With the first reply a majority has the entry: L commits it, applies it and answers C. The followers apply it when the next AppendEntries tells them.",
  leader: ["L", "leader"],
  followers: [["F1", "F2"], "follower"],
  labels: ["AppendEntries, 1 entry", "success", "AppendEntries, leaderCommit"],
  deeds: ["appends it to its log", "has a majority: commits, applies", "appends", "applies"],
};

const VR: Wording = {
  scene: "operation",
  carries: ({ method }) => method === "Replica.prepare",
  tells: ({ method }) => method === "Replica.commit",
  title: "One operation of a client",
  description:
    "Time runs down. A client C sends its operation to the primary P. P adds it to its log and sends Prepare to the backups B1 and B2. With the first PrepareOK f backups have it: P commits it, executes it and answers C. The backups execute it when the next message of the primary, here a Commit, tells them.",
  leader: ["P", "primary"],
  followers: [["B1", "B2"], "backup"],
  labels: ["Prepare", "PrepareOK", "Commit"],
  deeds: ["adds it to its log", "f = 1 has it: commits, executes", "adds it", "executes"],
};

/** Proposals that a message of Multi-Paxos carries; `undefined` for one of another kind. */
const proposalsIn = ({ method, args }: Message): number | undefined => {
  const { proposals } = args as { proposals?: unknown[] };
  return method === "Replica.accept" ? proposals?.length : undefined;
};

const PX: Wording = {
  scene: "slot",
  carries: (message) => (proposalsIn(message) ?? 0) > 0,
  tells: (message) => proposalsIn(message) === 0,
  title: "One command of a client",
  description:
    "Time runs down. A client C sends its command to the leader L. L gives it the next slot, accepts it and proposes it to the acceptors A1 and A2. With the first answer a majority has accepted it: the slot is decided, and L applies the command and answers C. The others apply it when the next heartbeat tells them how far things are decided.",
  leader: ["L", "leader"],
  followers: [["A1", "A2"], "acceptor"],
  labels: ["accept: 1 proposal", "accepted", "accept: decided"],
  deeds: ["gives it a slot", "has a majority: decided, applies", "accepts", "applies"],
};

/** Of a message with each follower, the one with the second is well before. */
export function isFarFirst(pair: readonly Message[], others: readonly number[]): boolean {
  const [first, second] = [...pair].sort((a, b) => a.endUs - b.endUs);
  return [first.from, first.to].includes(others[1]) && second.endUs - first.endUs > 350;
}

/** The clerk's second command, if it goes to the leader at once and both followers answer before the next heartbeat. */
function shown(events: readonly TraceEvent[], { carries, tells }: Wording): Command | undefined {
  const asked = events.filter((event) => event.kind === "invoke").at(-1)!;
  const messages = messagesOf(events).filter(({ sentUs }) => sentUs >= asked.atUs);
  const [ask] = messages.filter(({ from }) => from === CLERK);
  const answer = messages.find(({ to }) => to === CLERK);
  if (ask === undefined || answer === undefined || answer.from !== ask.to) return undefined;
  const leader = ask.to;
  const out = messages.filter((each) => carries(each) && each.part === "request");
  const back = messages.filter((each) => carries(each) && each.part === "reply");
  const next = messages.filter((each) => tells(each) && each.part === "request" && each.sentUs > answer.endUs);
  const applies = events.filter(
    (event): event is EventOf<"apply"> => event.kind === "apply" && event.atUs > asked.atUs,
  );
  const others = [0, 1, 2].filter((node) => node !== leader);
  const isWhole = out.length === 2 && back.length === 2 && next.length >= 2 && applies.length === 3;
  // The replies apart, so that one sees which of them makes the majority.
  // The lane farther off is reached first, so that arrows can be told apart.
  const isOrdered = isWhole && [out, back, next].every((pair) => isFarFirst(pair, others));
  const isClear = isWhole && isOrdered && back.every(({ endUs }) => endUs < next[0].sentUs);
  return isClear ? { leader, others, ask, answer, out, back, next: next.slice(0, 2), applies } : undefined;
}

/** One command of a client's, from its call to the last server that applies it. */
async function draw(wording: Wording): Promise<string> {
  const { labels, deeds, followers } = wording;
  const found = await findRun(wording.scene, (events) => shown(events, wording));
  const { leader, others, ask, answer, out, back, next, applies } = found;
  const svg = new Svg(800, wording.title, wording.description);
  const commitUs = applies.find(({ server }) => server === leader)!.atUs;
  const instants = [ask, answer, ...out, ...back, ...next].flatMap(({ sentUs, endUs }) => [sentUs, endUs]);
  const diagram = new SpaceTime(
    svg,
    [
      { node: CLERK, x: 110, name: "C", what: "client" },
      { node: leader, x: 290, name: wording.leader[0], what: wording.leader[1] },
      { node: others[0], x: 490, name: followers[0][0], what: followers[1] },
      { node: others[1], x: 700, name: followers[0][1], what: followers[1] },
    ],
    52,
    instants,
  );
  diagram.drawLanes();
  diagram.clock([ask.sentUs, commitUs, answer.endUs], ask.sentUs, 78);
  diagram.message(ask, "put x = 1");
  const manner = (message: Message) => (message.to === others[0] ? { where: 0.5, below: true } : { where: 0.73 });
  for (const message of out) diagram.message(message, labels[0], manner(message));
  for (const message of back) diagram.message(message, labels[1], { where: message.from === others[0] ? 0.5 : 0.73 });
  diagram.message(answer, "ok", { below: true });
  for (const message of next) diagram.message(message, labels[2], manner(message));
  diagram.mark(leader, ask.endUs, deeds[0], "left below");
  diagram.mark(leader, commitUs, deeds[1], "left above");
  for (const { endUs, to } of out) diagram.mark(to, endUs, deeds[2]);
  for (const { server, atUs } of applies) if (server !== leader) diagram.mark(server, atUs, deeds[3]);
  return svg.toString(diagram.bottom + 6);
}

export const oneCommand = (): Promise<string> => draw(RAFT);

export const oneOperation = (): Promise<string> => draw(VR);

export const oneSlot = (): Promise<string> => draw(PX);
