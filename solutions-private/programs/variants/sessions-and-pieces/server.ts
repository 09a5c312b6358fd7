import { ApplyChannel, sleep, type ApplyMsg, type Json, type Peer, type Persister } from "raftlab";
import { Raft } from "./raft";

export type Request =
  | { kind: "open" }
  | { kind: "get" | "put" | "append"; session: number; number: number; key: string; value: string };

export interface Response {
  isDone: boolean;
  value: string;
  /** The session id, in the reply to an `open`. */
  session: number;
}

/** A request in the log. The ticket lets the server that accepted it recognize it. */
interface Command {
  ticket: string;
  request: Request;
}

/** A client's last request and its result. A retry gets the same result. */
interface Session {
  number: number;
  value: string;
}

const NO: Response = { isDone: false, value: "", session: 0 };
const LOOK_MS = 60;

/** A key/value store whose clients open a session first (Ongaro's thesis §6.3). */
export class KVServer {
  readonly raft: Raft;
  private readonly channel = new ApplyChannel();
  private isKilled = false;
  private values: Record<string, string> = {};
  private sessions = new Map<number, Session>();
  private applied = 0;
  private snapshotted = 0;
  private readonly waiting = new Map<string, { term: number; respond: (response: Response) => void }>();

  constructor(
    _servers: readonly Peer[],
    me: number,
    private readonly persister: Persister,
    private readonly maxRaftState: number,
  ) {
    this.raft = new Raft(_servers, me, persister, this.channel);
    const image = persister.readSnapshot();
    if (image !== undefined) this.load(image);
    void this.run();
    void this.giveUpInTime();
  }

  request(request: Request): Promise<Response> | Response {
    const ticket = crypto.randomUUID().slice(0, 13);
    const { term, isLeader } = this.raft.start({ ticket, request } as unknown as Json);
    if (!isLeader) return NO;
    return new Promise((respond) => this.waiting.set(ticket, { term, respond }));
  }

  private async giveUpInTime(): Promise<void> {
    while (!this.isKilled) {
      await sleep(LOOK_MS);
      const { term, isLeader } = this.raft.getState();
      for (const [ticket, waiter] of this.waiting) if (!isLeader || waiter.term !== term) this.respond(ticket, NO);
    }
  }

  private respond(ticket: string, response: Response): void {
    this.waiting.get(ticket)?.respond(response);
    this.waiting.delete(ticket);
  }

  private async run(): Promise<void> {
    for await (const msg of this.channel) {
      if (this.isKilled) return;
      this.apply(msg);
      const isDue = this.applied >= this.snapshotted + 5 && this.persister.raftStateSize() >= this.maxRaftState;
      if (this.maxRaftState < 0 || !isDue) continue;
      this.snapshotted = this.applied;
      this.raft.snapshot(this.applied, JSON.stringify({ values: this.values, sessions: [...this.sessions] }));
    }
  }

  private apply(msg: ApplyMsg): void {
    if ("snapshot" in msg) {
      this.load(msg.snapshot);
      this.applied = this.snapshotted = msg.snapshotIndex;
      return;
    }
    this.applied = msg.index;
    const { ticket, request } = msg.command as unknown as Command;
    if (request.kind !== "open")
      return this.respond(ticket, { isDone: true, value: this.execute(request), session: 0 });
    this.sessions.set(msg.index, { number: 0, value: "" });
    this.respond(ticket, { isDone: true, value: "", session: msg.index });
  }

  private execute({ kind, session, number, key, value }: Exclude<Request, { kind: "open" }>): string {
    const known = this.sessions.get(session)!;
    if (number <= known.number) return known.value;
    const old = Object.hasOwn(this.values, key) ? this.values[key]! : "";
    if (kind !== "get") this.values = { ...this.values, [key]: kind === "put" ? value : old + value };
    const answer = kind === "get" ? old : "";
    this.sessions.set(session, { number, value: answer });
    return answer;
  }

  private load(image: string): void {
    const { values, sessions } = JSON.parse(image) as { values: Record<string, string>; sessions: [number, Session][] };
    this.values = values;
    this.sessions = new Map(sessions);
  }

  kill(): void {
    this.isKilled = true;
    this.raft.kill();
    for (const ticket of [...this.waiting.keys()]) this.respond(ticket, NO);
  }
}
