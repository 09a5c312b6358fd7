/** The pictures of two nodes, one of which comes back or asks again: a restart, a snapshot that was missed, a lost answer. */
import type { EventOf, NodeId } from "../../../tester/engine/trace/event";
import { messagesOf, type Message } from "./messages";
import { findRun } from "./scenes";
import { SpaceTime } from "./space-time";
import { Svg } from "./svg";

/** Something that a node does, in words. */
interface Deed {
  node: NodeId;
  atUs: number;
  words: string;
  isLeft?: boolean;
}

interface Story {
  /** The two nodes: left and right. */
  nodes: [NodeId, NodeId];
  messages: { message: Message; label: string }[];
  deeds: Deed[];
}

const LEFT = 250;
const RIGHT = 560;

function drawn(svg: Svg, { nodes, messages, deeds }: Story, names: [[string, string], [string, string]]): string {
  const instants = [
    ...messages.flatMap(({ message }) => [message.sentUs, message.endUs]),
    ...deeds.map((each) => each.atUs),
  ];
  const lanes = nodes.map((node, i) => ({ node, x: [LEFT, RIGHT][i], name: names[i][0], what: names[i][1] }));
  const diagram = new SpaceTime(svg, lanes, 52, instants);
  diagram.drawLanes();
  for (const { message, label } of messages)
    diagram.message(message, label, { lostX: (LEFT + RIGHT) / 2, where: 0.56 });
  for (const { node, atUs, words, isLeft } of deeds) diagram.mark(node, atUs, words, isLeft ? "left" : "right");
  return svg.toString(diagram.bottom + 6);
}

const isBetween = ({ from, to }: Message, a: NodeId, b: NodeId): boolean =>
  (from === a && to === b) || (from === b && to === a);

/** A server that crashed starts as a follower with its log, and applies it again. */
export async function afterRestart(): Promise<string> {
  const story = await findRun("restart", (events): Story | undefined => {
    const crash = events.find((event) => event.kind === "crash");
    const boot = events.find((event): event is EventOf<"boot"> => event.kind === "boot" && event.incarnation === 2);
    const leader = events.find((event) => event.kind === "started")?.server;
    if (crash === undefined || boot === undefined || leader === undefined) return undefined;
    const { server } = boot;
    const own = messagesOf(events).filter((each) => isBetween(each, leader, server) && each.part === "request");
    const entries = own.filter(({ args }) => args.entries?.length === 1).at(-1);
    const told = own.find(({ sentUs }) => sentUs > entries!.endUs);
    const next = own.find(({ sentUs }) => sentUs > boot.atUs);
    if (entries === undefined || told === undefined || next === undefined) return undefined;
    return {
      nodes: [leader, server],
      messages: [
        { message: entries, label: "AppendEntries, entry 2" },
        { message: told, label: "AppendEntries, leaderCommit 2" },
        { message: next, label: "AppendEntries, leaderCommit 2" },
      ],
      deeds: [
        { node: server, atUs: entries.endUs, words: "saves entry 2, then answers" },
        { node: server, atUs: told.endUs, words: "applies entry 2" },
        { node: server, atUs: crash.atUs, words: "crashes" },
        { node: server, atUs: boot.atUs, words: "is back, with what it saved" },
        { node: server, atUs: next.endUs, words: "applies entries 1 and 2 again" },
      ],
    };
  });
  const svg = new Svg(
    800,
    "A server after a restart",
    "Time runs down. The leader L sends entry 2 to the follower F. F saves it and answers, and later applies it. F crashes and comes back with what it saved: its term, its vote and its log. It doesn't know what is committed until the next AppendEntries says so. Then it applies all entries again, from index 1.",
  );
  return drawn(svg, story, [
    ["L", "leader"],
    ["F", "follower"],
  ]);
}

/** A follower that was cut off needs entries that are gone, and gets the snapshot. */
export async function lateSnapshot(): Promise<string> {
  const story = await findRun("snapshot", (events): Story | undefined => {
    const back = events.find((event) => event.kind === "fault" && event.verb === "reconnect");
    const leader = events.find((event) => event.kind === "started")?.server;
    const made = events.find((event) => event.kind === "snapshot" && event.server === leader);
    const told = events.find((event) => event.kind === "applySnapshot");
    if (back === undefined || leader === undefined || made === undefined || told === undefined) return undefined;
    const { server } = told as EventOf<"applySnapshot">;
    const own = messagesOf(events).filter((each) => isBetween(each, leader, server) && each.sentUs > back.atUs);
    const last = events
      .filter((event): event is EventOf<"apply"> => event.kind === "apply" && event.server === server)
      .at(-1)!;
    const [asked, refused, snapshot, taken, rest] = own;
    const isPlain = snapshot?.method === "Raft.installSnapshot" && taken?.part === "reply" && rest?.endUs === last.atUs;
    if (!isPlain || made.atUs > back.atUs) return undefined;
    return {
      nodes: [leader, server],
      messages: [
        { message: asked, label: "AppendEntries after entry 12" },
        { message: refused, label: "refused" },
        { message: snapshot, label: "InstallSnapshot, up to entry 10" },
        { message: taken, label: "done" },
        { message: rest, label: "AppendEntries, entries 11 and 12" },
      ],
      deeds: [
        { node: leader, atUs: made.atUs, words: "drops entries 1 to 10", isLeft: true },
        { node: server, atUs: back.atUs, words: "is back, with entry 1 alone" },
        { node: server, atUs: told.atUs, words: "passes up the snapshot" },
        { node: server, atUs: last.atUs, words: "applies entries 11 and 12" },
      ],
    };
  });
  const svg = new Svg(
    800,
    "A snapshot for a server that was away",
    "Time runs down. While the follower F is cut off, the leader L takes a snapshot and drops entries 1 to 10. When F is back, it refuses an AppendEntries, because it lacks the entry before. L no longer has the entries that F needs, so it sends the snapshot. F passes it up to its service. Then L sends entries 11 and 12, and F applies them.",
  );
  return drawn(svg, story, [
    ["L", "leader"],
    ["F", "follower"],
  ]);
}

/** The clerk's request is done, its answer is lost, and the clerk asks again. */
export async function secondTry(): Promise<string> {
  const story = await findRun("retry", (events): Story | undefined => {
    const asked = events.filter((event) => event.kind === "invoke").at(-1);
    if (asked === undefined) return undefined;
    const { server: clerk } = asked;
    const own = messagesOf(events).filter(
      ({ from, to, sentUs }) => (from === clerk || to === clerk) && sentUs >= asked.atUs,
    );
    const [ask, lost] = own;
    const [again, answer] = own.slice(-2);
    if (lost === undefined || !lost.isLost || again.to !== ask.to || again === ask || answer.isLost) return undefined;
    const leader = ask.to;
    const applies = events.filter(
      (event): event is EventOf<"apply"> =>
        event.kind === "apply" && event.server === leader && event.atUs > asked.atUs,
    );
    if (applies.length !== 2) return undefined;
    return {
      nodes: [clerk, leader],
      messages: [
        { message: ask, label: 'append "1" to x' },
        { message: lost, label: "ok" },
        { message: again, label: 'append "1" to x' },
        { message: answer, label: "ok" },
      ],
      deeds: [
        { node: leader, atUs: applies[0].atUs, words: "has it committed: x is 01" },
        { node: clerk, atUs: again.sentUs, words: "no answer, so it asks again", isLeft: true },
        { node: leader, atUs: applies[1].atUs, words: "x must still be 01, not 011" },
      ],
    };
  });
  const svg = new Svg(
    800,
    "A request that comes twice",
    "Time runs down. The client C asks the leader S to append 1 to x, which is 0. S has it committed, and x is 01. The answer gets lost. C can't know that, so it asks again. The value must change only once: x is still 01, and C gets its answer.",
  );
  return drawn(svg, story, [
    ["C", "client"],
    ["S", "leader"],
  ]);
}
