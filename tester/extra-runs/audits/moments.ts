/**
 * Finds the "moments" of a passing run: the events after which an audit, an extra run that injects faults into a
 * replay, is likely to expose a bug. They are the events where a server commits to something (it applies an entry,
 * votes or replies), and those that suggest that it may not honor that commitment.
 *
 * This module knows nothing about a program's fields. It searches for a command's text in saves and messages, and for
 * `true` in replies. That only selects where to audit, so a wrong guess may miss a bug but never fails a correct
 * program.
 *
 * These heuristics affect grades, so they are part of the kit's hash. That is why they aren't shared with the
 * diagnosis, which may change without a regrading.
 */
import { serverOf, type EventOf, type JsonText, type NodeId, type TraceEvent } from "../../engine/trace/event";
import { majorityIn } from "../../protocols/protocols";

/** The ordinary events at which a server commits to something. */
type CommitmentEvents = "applied" | "first applied in a term" | "elected" | "new term" | "snapshot" | "answered";

/** Suspicious behaviors that few correct programs show. */
export const SYMPTOMS = [
  "applied an entry that few servers had saved",
  "acknowledged without saving",
  "voted for a lagging candidate",
  "dropped a committed entry",
] as const;
type Symptom = (typeof SYMPTOMS)[number];

/** An event that is worth auditing, and the majority to keep running after it. */
export interface AuditMoment {
  n: number;
  kind: CommitmentEvents | Symptom;
  /** The servers to include in the surviving majority. The first one should start an election first. */
  included: readonly NodeId[];
  /** A server to exclude from the majority, because its state is too up to date to expose a bug. */
  excluded?: NodeId | undefined;
}

/**
 * To learn which entries an acknowledged request carried, we search it for this many of the next committed commands.
 */
const LOOKAHEAD_COMMANDS = 3;

/** A new command is usually within this many characters of the end of a save, so that part is searched first. */
const TAIL_CHARS = 2_048;

/** A server's state, as far as the trace shows it. */
interface TracedServer {
  id: NodeId;
  saved: string;
  /** The event number of the last save, or 0 if there is none. */
  savedAt: number;
  term: number;
  isLeader: boolean;
  /** The highest index that the server has ever applied. */
  applied: number;
  /** The text of the requests, replies and submitted commands that the server has received. */
  heard: string[];
}

/**
 * Returns a run's moments in order. Stops at the first `kill`, because nothing is required of a killed server.
 *
 * @param mustSave whether the servers are required to persist their logs
 */
export function findMoments(events: readonly TraceEvent[], mustSave: boolean): AuditMoment[] {
  const reader = new MomentReader(events, mustSave);
  for (const event of events) {
    if (event.kind === "kill") break;
    reader.read(event);
  }
  return reader.moments;
}

/** Reads a trace event by event, tracks which servers hold the latest committed command, and collects the moments. */
class MomentReader {
  readonly moments: AuditMoment[] = [];
  private readonly servers: TracedServer[];
  private readonly majority: number;
  /** The command at each index, in the whole run. */
  private readonly commands: JsonText[] = [];
  private readonly startedAt = new Map<JsonText, number>();
  private readonly requests = new Map<number, JsonText>();
  private readonly replies = new Map<number, JsonText>();
  /** The highest index that any server has applied so far, and that server's term at the time. */
  private highestApplied = 0;
  private highestTerm = -1;
  /** The servers that still lack the command at index `highestApplied`. */
  private withoutLatestCommand: TracedServer[] = [];
  /** Whether any save so far has contained a command as plain text. */
  private areSavesReadable = false;

  constructor(
    events: readonly TraceEvent[],
    private readonly mustSave: boolean,
  ) {
    const { servers } = events[0] as EventOf<"run">;
    this.majority = majorityIn(events).size;
    const blank = { saved: "", savedAt: 0, term: 0, isLeader: false, applied: 0 };
    this.servers = Array.from({ length: servers }, (_, id) => ({ id, heard: [], ...blank }));
    for (const event of events) if (event.kind === "apply") this.commands[event.index] ??= event.command;
  }

  read(event: TraceEvent): void {
    const { kind } = event;
    // An `ok` event means that a client's operation has completed.
    if (kind === "ok") return this.addMoment(event, "answered", [], this.leader());
    const server = this.servers[serverOf(event)] as TracedServer | undefined;
    if (server === undefined) return;
    switch (kind) {
      case "send":
        this.requests.set(event.call, event.args);
        return this.handleSend(server, event);
      case "deliver":
        return this.handleReceive(server, this.requests.get(event.call) ?? "");
      case "return":
        return this.handleReceive(server, this.replies.get(event.call) ?? "");
      case "start":
        if (!this.startedAt.has(event.command)) this.startedAt.set(event.command, event.n);
        server.heard.push(event.command);
        return;
      case "answer":
        this.replies.set(event.call, event.reply);
        return event.reply.includes("true") ? this.handlePositiveReply(server, event) : undefined;
      case "save":
        return this.handleSave(server, event);
      case "apply":
      case "applySnapshot":
        return this.handleApply(server, event);
      case "state":
        return this.handleStateChange(server, event);
      case "crash":
        server.isLeader = false;
        return;
      default:
        return;
    }
  }

  private addMoment(
    { n }: TraceEvent,
    kind: AuditMoment["kind"],
    included: readonly NodeId[],
    excluded?: NodeId,
  ): void {
    this.moments.push({ n, kind, included, excluded });
  }

  private leader(): NodeId | undefined {
    return this.servers.filter(({ isLeader }) => isLeader).sort((a, b) => b.term - a.term)[0]?.id;
  }

  private handleReceive(server: TracedServer, text: string): void {
    server.heard.push(text);
    if (this.withoutLatestCommand.includes(server) && text.includes(this.commands[this.highestApplied]))
      this.withoutLatestCommand = this.withoutLatestCommand.filter((each) => each !== server);
  }

  private handleSave(server: TracedServer, event: EventOf<"save">): void {
    const before = server.saved;
    server.saved = event.state;
    server.savedAt = event.n;
    if (event.snapshot !== undefined) return this.addMoment(event, "snapshot", [server.id], this.leader());
    const command = this.commands[this.highestApplied];
    // The previous save had the latest committed command and this one doesn't, although a majority depends on this
    // server.
    if (this.isNeededForMajority(server) && !contains(event.state, command) && contains(before, command))
      this.addDroppedEntry(server, event);
  }

  /** If saves are unreadable, a server that is sent an entry for the second time may have dropped it. */
  private handleSend(sender: TracedServer, event: EventOf<"send">): void {
    const to = this.servers[event.to] as TracedServer | undefined;
    if (this.areSavesReadable || !sender.isLeader || to === undefined || to === sender) return;
    if (this.isNeededForMajority(to) && event.args.includes(this.commands[this.highestApplied]))
      this.addDroppedEntry(to, event);
  }

  /**
   * Whether the server has received the latest committed command, and a majority would lack that command if this server
   * lost it.
   */
  private isNeededForMajority(server: TracedServer): boolean {
    return (
      this.withoutLatestCommand.length > 0 &&
      this.withoutLatestCommand.length + 1 >= this.majority &&
      !this.withoutLatestCommand.includes(server)
    );
  }

  private addDroppedEntry(server: TracedServer, event: TraceEvent): void {
    this.addMoment(event, "dropped a committed entry", idsOf([...this.withoutLatestCommand, server]));
  }

  private handleStateChange(server: TracedServer, event: EventOf<"state">): void {
    const isElected = event.isLeader && !server.isLeader;
    const isInNewTerm = event.term > server.term;
    server.term = event.term;
    server.isLeader = event.isLeader;
    if (isElected)
      this.addMoment(event, "elected", idsOf(this.servers.filter(({ term }) => term < event.term)), server.id);
    else if (isInNewTerm) this.addMoment(event, "new term", [server.id], this.leader());
  }

  /**
   * Adds a moment when an index is applied for the first time on any server. The majority to keep running is made of
   * the servers that lack the entry or are behind, because those are the most likely to lose it.
   */
  private handleApply(server: TracedServer, event: EventOf<"apply" | "applySnapshot">): void {
    const { servers } = this;
    server.applied = Math.max(server.applied, event.index);
    if (event.index >= this.highestApplied)
      this.withoutLatestCommand = this.withoutLatestCommand.filter((each) => each !== server);
    if (event.kind === "applySnapshot" || event.index <= this.highestApplied) return;
    const lacking = this.disksWithout(event.command);
    const behind = lacking ?? servers.filter(({ applied }) => applied < this.highestApplied);
    const isSavedByMinority = lacking !== undefined && servers.length - lacking.length < this.majority;
    const ordinaryKind = server.term > this.highestTerm ? "first applied in a term" : "applied";
    this.addMoment(
      event,
      isSavedByMinority ? "applied an entry that few servers had saved" : ordinaryKind,
      idsOf(behind),
      server.id,
    );
    this.withoutLatestCommand = lacking ?? servers.filter((each) => this.lacks(each, event.command));
    this.highestApplied = event.index;
    this.highestTerm = server.term;
  }

  /**
   * Returns the servers whose disks lack a command. If saves are unreadable, returns those that haven't saved since the
   * command was submitted. Returns undefined if there is no way to tell.
   */
  private disksWithout(command: JsonText): TracedServer[] | undefined {
    const { servers } = this;
    const lacking = servers.filter(({ saved }) => !contains(saved, command));
    this.areSavesReadable ||= lacking.length < servers.length;
    if (this.areSavesReadable) return lacking;
    const startedAt = this.startedAt.get(command);
    if (startedAt === undefined || !this.mustSave) return undefined;
    return servers.filter(({ savedAt }) => savedAt < startedAt);
  }

  /** Handles a reply that contains `true`, such as a granted vote or an acknowledgment. */
  private handlePositiveReply(server: TracedServer, event: EventOf<"answer">): void {
    const requester = this.servers[event.to];
    if (requester === undefined || requester === server) return;
    const included = [requester.id, server.id];
    // A positive reply to a leader is taken as an acknowledgment of entries, and one to any other server as a vote.
    if (requester.isLeader) {
      if (this.isUnsaved(server, this.requests.get(event.call)!))
        this.addMoment(event, "acknowledged without saving", included);
    } else if (requester.applied < server.applied && this.lacks(requester, this.commands[server.applied]))
      this.addMoment(event, "voted for a lagging candidate", included);
  }

  private isUnsaved({ saved }: TracedServer, request: JsonText): boolean {
    if (!this.areSavesReadable) return false;
    const nextCommands = this.commands.slice(this.highestApplied + 1, this.highestApplied + 1 + LOOKAHEAD_COMMANDS);
    return nextCommands.some((command) => request.includes(command) && !contains(saved, command));
  }

  private lacks({ saved, heard }: TracedServer, command: JsonText | undefined): boolean {
    if (command === undefined) return false;
    return this.areSavesReadable ? !contains(saved, command) : !heard.some((text) => text.includes(command));
  }
}

function idsOf(servers: readonly TracedServer[]): NodeId[] {
  return servers.map(({ id }) => id);
}

/** Whether a save contains a command, either as JSON or as JSON embedded in a string. */
function contains(saved: string, command: JsonText): boolean {
  return (
    saved.includes(command, saved.length - command.length - TAIL_CHARS) ||
    saved.includes(command) ||
    (saved.includes('\\"') && saved.includes(JSON.stringify(command).slice(1, -1)))
  );
}
