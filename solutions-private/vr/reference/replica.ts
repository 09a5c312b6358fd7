import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

/** A suffix of the log, plus a checkpoint if the sender has dropped the earlier operations. */
interface LogPart {
  /** Op-number of the last operation before these. */
  after: number;
  operations: Json[];
  /** The service's state at `after`, if the receiver may not have it. */
  checkpoint?: string | undefined;
}

interface Prepare {
  view: number;
  opNumber: number;
  operation: Json;
  commitNumber: number;
}

/** A backup's reply to the primary: it has all operations up to `opNumber`. `null` counts as no reply. */
type PrepareOk = { view: number; opNumber: number } | null;

interface Commit {
  view: number;
  commitNumber: number;
}

interface StartViewChange {
  view: number;
  replica: number;
}

interface DoViewChange {
  view: number;
  replica: number;
  log: LogPart;
  lastNormalView: number;
  opNumber: number;
  commitNumber: number;
}

interface StartView {
  view: number;
  log: LogPart;
  opNumber: number;
  commitNumber: number;
}

interface GetState {
  view: number;
  opNumber: number;
}

interface Recovery {
  nonce: number;
  opNumber: number;
}

interface RecoveryResponse {
  nonce: number;
  view: number;
  /** Only the primary sends this. */
  state?: StartView;
}

const TICK_MS = 100;
/** After this many ticks without a message from the primary, a replica starts a view change. */
const PATIENCE_TICKS = 4;

/**
 * Viewstamped Replication (Liskov and Cowling, 2012). The log is only in memory. The disk has the checkpoint and the highest view
 * that this replica has requested. A replica that forgot that view could be counted on both sides of a view change.
 */
export class Replica {
  private status: "normal" | "view-change" | "recovering" = "normal";
  private view = 0;
  private lastNormalView = 0;
  /** The operations after the checkpoint. */
  private log: Json[] = [];
  /** Op-number of the last operation that the checkpoint covers; 0 if there is no checkpoint. */
  private checkpointNumber = 0;
  /** All operations up to here are committed, and executed. */
  private commitNumber = 0;

  /** The number of other replicas needed for a majority: f of 2f + 1. */
  private readonly others: number;
  private killed = false;
  private silentTicks = 0;
  private readonly timer: ReturnType<typeof setInterval>;

  /** On the primary: the highest op-number that each backup has acknowledged in this view. */
  private prepared: number[] = [];
  /** During a view change: the replicas that have requested this view, and those that have sent their logs. */
  private starters = new Set<number>();
  private logs = new Map<number, DoViewChange>();
  /** During recovery: the nonce for all requests, and each replica's latest reply. */
  private readonly nonce = Math.random();
  private answers = new Map<number, RecoveryResponse>();

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    this.others = Math.floor(peers.length / 2);
    this.prepared = peers.map(() => 0);
    this.readPersist();
    this.timer = setInterval(() => this.tick(), TICK_MS);
    if (this.status === "recovering") this.recover();
  }

  start(operation: Json): StartResult {
    const { view } = this;
    if (!this.isPrimary()) return { index: 0, term: view, isLeader: false };
    this.log.push(operation);
    this.prepareLast();
    this.commitPrepared();
    return { index: this.opNumber(), term: view, isLeader: true };
  }

  getState(): RaftState {
    return { term: this.view, isLeader: this.isPrimary() };
  }

  /** Drops the operations that the service's new checkpoint covers (§5.1). */
  snapshot(opNumber: number, checkpoint: string): void {
    if (opNumber <= this.checkpointNumber) return;
    this.log = this.log.slice(opNumber - this.checkpointNumber);
    this.checkpointNumber = opNumber;
    this.persist(checkpoint);
  }

  kill(): void {
    clearInterval(this.timer);
    // A recovering replica ignores all messages, and this one never finishes recovering.
    this.status = "recovering";
    this.killed = true;
  }

  private tick(): void {
    if (this.status === "recovering") return this.recover();
    if (this.isPrimary()) return this.remind();
    const isOverdue = ++this.silentTicks >= PATIENCE_TICKS;
    if (this.status === "normal") {
      if (isOverdue) this.changeView(this.view + 1);
    } else if (isOverdue && this.starters.size >= this.others) {
      this.changeView(this.view + 1);
    } else {
      this.askForView();
    }
  }

  // ---- normal operation (§4.1) ----

  private prepareLast(): void {
    const { view, commitNumber } = this;
    const prepare: Prepare = { view, opNumber: this.opNumber(), operation: this.log.at(-1)!, commitNumber };
    this.toBackups("Replica.prepare", prepare);
  }

  /** The heartbeat. It repeats the last operation until that is committed. */
  private remind(): void {
    if (this.opNumber() > this.commitNumber) return this.prepareLast();
    const commit: Commit = { view: this.view, commitNumber: this.commitNumber };
    this.toBackups("Replica.commit", commit);
  }

  private toBackups(method: string, message: object): void {
    for (const peer of this.everyoneElse()) void this.ask(peer, method, message);
  }

  private async ask(backup: number, method: string, message: object): Promise<void> {
    const ok = (await this.peers[backup].call(method, message)) as PrepareOk | undefined;
    if (!ok || ok.view !== this.view || !this.isPrimary()) return;
    this.prepared[backup] = Math.max(this.prepared[backup], ok.opNumber);
    this.commitPrepared();
  }

  /** An operation is committed once f backups have it, and so are all earlier ones. */
  private commitPrepared(): void {
    const numbers = this.everyoneElse().map((peer) => this.prepared[peer]);
    const committed = [this.opNumber(), ...numbers.sort((a, b) => b - a)][this.others];
    this.commitUpTo(committed);
  }

  async prepare({ view, opNumber, operation, commitNumber }: Prepare): Promise<PrepareOk> {
    await this.catchUp(view, opNumber - 1);
    if (!this.isIn(view)) return null;
    if (opNumber === this.opNumber() + 1) this.log.push(operation);
    this.commitUpTo(commitNumber);
    return { view, opNumber: this.opNumber() };
  }

  async commit({ view, commitNumber }: Commit): Promise<PrepareOk> {
    await this.catchUp(view, commitNumber);
    if (!this.isIn(view)) return null;
    this.commitUpTo(commitNumber);
    return { view, opNumber: this.opNumber() };
  }

  private commitUpTo(commitNumber: number): void {
    while (this.commitNumber < Math.min(commitNumber, this.opNumber())) {
      const index = ++this.commitNumber;
      this.applyCh.send({ index, command: this.log[index - this.checkpointNumber - 1] });
    }
  }

  // ---- state transfer (§5.2) ----

  /** Handles a message from a view's primary: fetches the missing operations, at least up to `opNumber`. */
  private async catchUp(view: number, opNumber: number): Promise<void> {
    if (this.status === "recovering" || view < this.view) return;
    this.silentTicks = 0;
    if (this.isIn(view) && opNumber <= this.opNumber()) return;
    // A later view may have replaced the uncommitted operations.
    const ask: GetState = { view, opNumber: this.isIn(view) ? this.opNumber() : this.commitNumber };
    const state = (await this.peers[this.primaryOf(view)].call("Replica.newState", ask)) as
      | StartView
      | null
      | undefined;
    // Truncate the log only now: its tail may be the last copy of a committed operation.
    if (state) this.enter(state);
  }

  newState({ view, opNumber }: GetState): StartView | null {
    return this.isIn(view) ? this.stateAfter(opNumber) : null;
  }

  private stateAfter(opNumber: number): StartView {
    const { view, commitNumber } = this;
    return { view, log: this.logAfter(opNumber), opNumber: this.opNumber(), commitNumber };
  }

  /** Adopts the state of a view in which this replica may have missed operations. */
  private enter({ view, log, opNumber, commitNumber }: StartView): void {
    const isLate = view < this.view || (this.isIn(view) && opNumber <= this.opNumber());
    if (this.status === "recovering" || isLate) return;
    this.adopt(log);
    this.beginView(view, commitNumber);
  }

  private beginView(view: number, commitNumber: number): void {
    this.status = "normal";
    this.view = view;
    this.lastNormalView = view;
    this.silentTicks = 0;
    this.prepared = this.peers.map(() => 0);
    this.commitUpTo(commitNumber);
  }

  private logAfter(opNumber: number): LogPart {
    const { checkpointNumber } = this;
    if (opNumber >= checkpointNumber) {
      return { after: opNumber, operations: this.log.slice(opNumber - checkpointNumber) };
    }
    return { after: checkpointNumber, operations: this.log, checkpoint: this.persister.readSnapshot() };
  }

  /** Keeps this log up to where the given part starts, and replaces the rest. */
  private adopt({ after, operations, checkpoint }: LogPart): void {
    if (checkpoint !== undefined && after > this.commitNumber) {
      this.log = [];
      this.checkpointNumber = after;
      this.commitNumber = after;
      this.persist(checkpoint);
      this.applyCh.send({ snapshot: checkpoint, snapshotIndex: after, snapshotTerm: this.view });
    }
    const own = this.log.slice(0, Math.max(0, after - this.checkpointNumber));
    this.log = [...own, ...operations.slice(Math.max(0, this.checkpointNumber - after))];
  }

  // ---- view changes (§4.2) ----

  private changeView(view: number): void {
    this.status = "view-change";
    this.view = view;
    this.silentTicks = 0;
    this.starters = new Set();
    this.logs = new Map();
    this.persist();
    this.askForView();
  }

  /** Repeated on every tick, because messages can be lost. */
  private askForView(): void {
    const message: StartViewChange = { view: this.view, replica: this.me };
    for (const peer of this.everyoneElse()) void this.peers[peer].call("Replica.startViewChange", message);
    if (this.starters.size >= this.others) this.sendLog();
  }

  startViewChange({ view, replica }: StartViewChange): void {
    if (!this.joins(view) || this.starters.has(replica)) return;
    this.starters.add(replica);
    if (this.starters.size === this.others) this.sendLog();
  }

  /** Whether this replica takes part in the change to a view. If the view is newer, it joins now. */
  private joins(view: number): boolean {
    if (this.status === "recovering" || view < this.view) return false;
    if (view > this.view) this.changeView(view);
    return this.status === "view-change";
  }

  private sendLog(): void {
    const { view, me: replica, lastNormalView, commitNumber } = this;
    const opNumber = this.opNumber();
    const message: DoViewChange = { view, replica, log: this.logAfter(0), lastNormalView, opNumber, commitNumber };
    const primary = this.primaryOf(view);
    if (primary === this.me) this.doViewChange(message);
    else void this.peers[primary].call("Replica.doViewChange", message);
  }

  doViewChange(message: DoViewChange): void {
    if (!this.joins(message.view)) return;
    this.logs.set(message.replica, message);
    if (this.logs.size > this.others) this.startNewView([...this.logs.values()]);
  }

  private startNewView(messages: DoViewChange[]): void {
    const isBetter = (a: DoViewChange, b: DoViewChange): boolean =>
      a.lastNormalView === b.lastNormalView ? a.opNumber > b.opNumber : a.lastNormalView > b.lastNormalView;
    this.adopt(messages.reduce((best, each) => (isBetter(each, best) ? each : best)).log);
    this.beginView(this.view, Math.max(...messages.map(({ commitNumber }) => commitNumber)));
    this.toBackups("Replica.startView", this.stateAfter(0));
  }

  startView(state: StartView): PrepareOk {
    this.enter(state);
    return this.isIn(state.view) ? { view: state.view, opNumber: this.opNumber() } : null;
  }

  // ---- recovery (§4.3) ----

  private recover(): void {
    const message: Recovery = { nonce: this.nonce, opNumber: this.checkpointNumber };
    for (const peer of this.everyoneElse()) void this.askForRecovery(peer, message);
  }

  recovery({ nonce, opNumber }: Recovery): RecoveryResponse | null {
    if (this.status !== "normal") return null;
    return { nonce, view: this.view, ...(this.isPrimary() && { state: this.stateAfter(opNumber) }) };
  }

  private async askForRecovery(peer: number, message: Recovery): Promise<void> {
    const answer = (await this.peers[peer].call("Replica.recovery", message)) as RecoveryResponse | null | undefined;
    if (!answer || answer.nonce !== this.nonce || this.status !== "recovering" || this.killed) return;
    this.answers.set(peer, answer);
    const latest = Math.max(...[...this.answers.values()].map(({ view }) => view));
    const state = this.answers.get(this.primaryOf(latest))?.state;
    if (this.answers.size <= this.others || state?.view !== latest) return;
    const asked = this.view;
    this.adopt(state.log);
    this.beginView(latest, state.commitNumber);
    if (asked > latest) this.changeView(asked);
  }

  // ---- persistence ----

  private persist(checkpoint?: string): void {
    const { view, checkpointNumber } = this;
    this.persister.save(JSON.stringify({ view, checkpointNumber }), checkpoint);
  }

  /** If there is saved state, this replica has run before and has lost its log. */
  private readPersist(): void {
    const saved = this.persister.readRaftState();
    if (saved === undefined) return this.persist();
    const { view, checkpointNumber } = JSON.parse(saved) as { view: number; checkpointNumber: number };
    this.status = "recovering";
    this.view = view;
    this.checkpointNumber = checkpointNumber;
    this.commitNumber = checkpointNumber;
  }

  // ---- helpers ----

  private opNumber(): number {
    return this.checkpointNumber + this.log.length;
  }

  private primaryOf(view: number): number {
    return view % this.peers.length;
  }

  private isPrimary(): boolean {
    return this.status === "normal" && this.primaryOf(this.view) === this.me;
  }

  private isIn(view: number): boolean {
    return this.status === "normal" && this.view === view;
  }

  private everyoneElse(): number[] {
    return this.peers.map((_, peer) => peer).filter((peer) => peer !== this.me);
  }
}
