/** Raft without `this`: functions that share variables, and one-way messages. */
import { todo, type ApplyCh, type Json, type Peer, type Persister, type RaftState, type StartResult } from "raftlab";

type Id = string;

/** "Vote for me." `size` is the number of entries that the sender has. */
interface Canvass {
  from: Id;
  epoch: number;
  size: number;
  newest: number;
}

interface Ballot {
  from: Id;
  epoch: number;
  yes: boolean;
}

/** Entries for the positions from `at` on, counted from 0. `before` is the epoch of the entry at `at - 1`. */
interface Feed {
  from: Id;
  epoch: number;
  at: number;
  before: number;
  items: [epoch: number, value: Json][];
  safe: number;
}

/** With `ok`, the sender has the leader's first `upTo` entries. Otherwise it asks for the entries from `upTo` on. */
interface Fed {
  from: Id;
  epoch: number;
  at: number;
  ok: boolean;
  upTo: number;
}

interface Handlers {
  start(value: Json): StartResult;
  state(): RaftState;
  stop(): void;
  onCanvass(m: Canvass): void;
  onBallot(m: Ballot): void;
  onFeed(m: Feed): void;
  onFed(m: Fed): void;
}

const BEAT = 90;
const GATHER = 8;
const patience = () => 350 + Math.floor(Math.random() * 350);

const idOf = (i: number): Id => `node-${i}`;

function createNode(peers: readonly Peer[], me: number, disk: Persister, up: ApplyCh): Handlers {
  const self = idOf(me);
  const others = peers.map((peer, i) => ({ id: idOf(i), peer })).filter(({ id }) => id !== self);
  const quorum = (peers.length >> 1) + 1;

  let epoch = 0;
  let choice: Id | null = null;
  let epochs: number[] = [];
  let values: Json[] = [];

  let mood: "following" | "running" | "leading" = "following";
  let safe = 0; // how many entries are committed
  let supporters = new Set<Id>();
  let sent = new Map<Id, number>();
  let known = new Map<Id, number>();
  let heard = new Set<Id>(); // who has answered since the last heartbeat

  let stopped = false;
  let alarm: ReturnType<typeof setTimeout> | undefined;
  let pulse: ReturnType<typeof setInterval> | undefined;
  let gathering: ReturnType<typeof setTimeout> | undefined;

  const newest = () => epochs.at(-1) ?? 0;

  const save = () => disk.save(JSON.stringify([epoch, choice, epochs, values]));

  const load = () => {
    const text = disk.readRaftState();
    if (text) [epoch, choice, epochs, values] = JSON.parse(text);
  };

  const post = (to: Id, method: string, message: object) => {
    if (stopped) return;
    void others.find(({ id }) => id === to)?.peer.call(`Raft.${method}`, message);
  };

  const rewind = () => {
    clearTimeout(alarm);
    if (!stopped) alarm = setTimeout(run, patience());
  };

  const follow = (newer: number) => {
    if (newer > epoch) {
      epoch = newer;
      choice = null;
      save();
    }
    if (mood === "leading") {
      clearInterval(pulse);
      rewind();
    }
    mood = "following";
  };

  // Elections

  function run() {
    mood = "running";
    epoch += 1;
    choice = self;
    supporters = new Set([self]);
    save();
    rewind();
    for (const { id } of others) {
      const message: Canvass = { from: self, epoch, size: epochs.length, newest: newest() };
      post(id, "requestVote", message);
    }
    countVotes();
  }

  function onCanvass(m: Canvass) {
    if (m.epoch > epoch) follow(m.epoch);
    const fresh = m.newest > newest() || (m.newest === newest() && m.size >= epochs.length);
    const yes = m.epoch === epoch && fresh && (choice === null || choice === m.from);
    if (yes) {
      choice = m.from;
      save();
      rewind();
    }
    const ballot: Ballot = { from: self, epoch, yes };
    post(m.from, "ballot", ballot);
  }

  function onBallot(m: Ballot) {
    if (m.epoch > epoch) return follow(m.epoch);
    if (m.epoch < epoch || mood !== "running" || !m.yes) return;
    supporters.add(m.from);
    countVotes();
  }

  function countVotes() {
    if (supporters.size < quorum) return;
    mood = "leading";
    clearTimeout(alarm);
    sent = new Map(others.map(({ id }) => [id, epochs.length]));
    known = new Map(others.map(({ id }) => [id, 0]));
    heard = new Set(sent.keys());
    feedAll();
    pulse = setInterval(feedAll, BEAT);
  }

  // The log

  function start(value: Json): StartResult {
    if (mood !== "leading" || stopped) return { index: 0, term: epoch, isLeader: false };
    epochs.push(epoch);
    values.push(value);
    save();
    feedSoon();
    countCopies();
    return { index: epochs.length, term: epoch, isLeader: true };
  }

  /** Several commands, or several refusals, become one message. */
  function feedSoon() {
    gathering ??= setTimeout(() => {
      gathering = undefined;
      if (mood !== "leading") return;
      for (const { id } of others) if (sent.get(id)! < epochs.length) feed(id);
    }, GATHER);
  }

  /** The heartbeat. A follower that didn't answer the last one gets everything again. */
  function feedAll() {
    for (const { id } of others) {
      if (!heard.has(id)) sent.set(id, known.get(id)!);
      feed(id);
    }
    heard.clear();
  }

  function feed(id: Id) {
    const at = sent.get(id)!;
    const items = epochs.slice(at).map((e, i): [number, Json] => [e, values[at + i]]);
    const message: Feed = { from: self, epoch, at, before: epochs[at - 1] ?? 0, items, safe };
    sent.set(id, epochs.length); // if it gets lost, the next heartbeat is refused
    post(id, "appendEntries", message);
  }

  function onFeed(m: Feed) {
    const answer = (ok: boolean, upTo: number) => {
      const fed: Fed = { from: self, epoch, at: m.at, ok, upTo };
      post(m.from, "fed", fed);
    };
    if (m.epoch < epoch) return answer(false, 0);
    follow(m.epoch);
    rewind();

    if (m.at > epochs.length) return answer(false, epochs.length);
    if (m.at > 0 && epochs[m.at - 1] !== m.before) return answer(false, epochs.indexOf(epochs[m.at - 1]));

    const differs = m.items.findIndex(([e], i) => epochs[m.at + i] !== e);
    if (differs >= 0) {
      const news = m.items.slice(differs);
      epochs = [...epochs.slice(0, m.at + differs), ...news.map(([e]) => e)];
      values = [...values.slice(0, m.at + differs), ...news.map(([, value]) => value)];
      save();
    }
    const upTo = m.at + m.items.length;
    settle(Math.min(m.safe, upTo));
    answer(true, upTo);
  }

  function onFed(m: Fed) {
    if (m.epoch > epoch) return follow(m.epoch);
    if (m.epoch < epoch || mood !== "leading") return;
    heard.add(m.from);
    const had = known.get(m.from)!;
    if (m.ok) {
      known.set(m.from, Math.max(had, m.upTo));
      countCopies();
    } else if (m.at > had) {
      sent.set(m.from, Math.max(had, Math.min(m.upTo, sent.get(m.from)!)));
      feedSoon();
    }
  }

  function countCopies() {
    const copies = (size: number) => 1 + [...known.values()].filter((k) => k >= size).length;
    let size = epochs.length;
    while (size > safe && copies(size) < quorum) size--;
    if (epochs[size - 1] === epoch) settle(size);
  }

  function settle(size: number) {
    while (safe < size) {
      const command = values[safe];
      safe += 1;
      up.send({ index: safe, command });
    }
  }

  function stop() {
    stopped = true;
    mood = "following";
    clearTimeout(alarm);
    clearInterval(pulse);
    clearTimeout(gathering);
  }

  load();
  rewind();
  const state = () => ({ term: epoch, isLeader: mood === "leading" });
  return { start, state, stop, onCanvass, onBallot, onFeed, onFed };
}

/** The class that the tester requires. */
export class Raft {
  readonly #node: Handlers;

  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    this.#node = createNode(peers, me, persister, applyCh);
  }

  start(command: Json): StartResult {
    return this.#node.start(command);
  }

  getState(): RaftState {
    return this.#node.state();
  }

  kill(): void {
    this.#node.stop();
  }

  requestVote(m: Canvass): void {
    this.#node.onCanvass(m);
  }

  ballot(m: Ballot): void {
    this.#node.onBallot(m);
  }

  appendEntries(m: Feed): void {
    this.#node.onFeed(m);
  }

  fed(m: Fed): void {
    this.#node.onFed(m);
  }

  snapshot(_index: number, _snapshot: string): void {
    todo("2d", "Raft.snapshot");
  }
}
