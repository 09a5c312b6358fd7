/** A Raft of closures. Its log is a Map, and entry 0 of the log is a sentinel. */
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

interface Line {
  t: number;
  cmd: Json;
}

interface Poll {
  epoch: number;
  who: number;
  tip: number;
  tipEpoch: number;
}

interface Feed {
  epoch: number;
  who: number;
  after: number;
  afterEpoch: number;
  lines: Line[];
  safe: number;
}

const BEAT_MS = 80;

function makeNode(peers: readonly Peer[], me: number, disk: Persister, out: ApplyCh) {
  const log = new Map<number, Line>([[0, { t: 0, cmd: null }]]);
  const others = peers.map((_, id) => id).filter((id) => id !== me);
  const next = new Map<number, number>();
  const has = new Map<number, number>();
  let epoch = 0;
  let ballot: number | null = null;
  let role: "idle" | "asking" | "boss" = "idle";
  let safe = 0;
  let done = 0;
  let dead = false;
  let alarm: ReturnType<typeof setTimeout> | undefined;
  let pulse: ReturnType<typeof setInterval> | undefined;

  const tip = () => log.size - 1;
  const epochAt = (at: number) => log.get(at)?.t ?? -1;
  const keep = () => disk.save(JSON.stringify({ epoch, ballot, log: [...log] }));

  function snooze() {
    clearTimeout(alarm);
    if (!dead) alarm = setTimeout(campaign, 300 + Math.random() * 300);
  }

  function follow(newer: number) {
    if (newer > epoch) {
      epoch = newer;
      ballot = null;
      keep();
    }
    if (role === "boss") snooze();
    role = "idle";
    clearInterval(pulse);
  }

  function deliver() {
    while (done < safe) {
      done += 1;
      out.send({ index: done, command: log.get(done)!.cmd });
    }
  }

  function campaign() {
    if (dead) return;
    epoch += 1;
    ballot = me;
    role = "asking";
    keep();
    snooze();
    const asked = epoch;
    const friends = new Set([me]);
    const count = () => {
      if (friends.size * 2 > peers.length) reign();
    };
    for (const id of others) {
      const poll: Poll = { epoch, who: me, tip: tip(), tipEpoch: epochAt(tip()) };
      void peers[id].call("Raft.poll", poll).then((answer: { epoch: number; yes: boolean } | undefined) => {
        if (dead || answer === undefined) return;
        if (answer.epoch > epoch) return follow(answer.epoch);
        if (role !== "asking" || epoch !== asked || !answer.yes) return;
        friends.add(id);
        count();
      });
    }
    count();
  }

  function reign() {
    role = "boss";
    clearTimeout(alarm);
    for (const id of others) {
      next.set(id, tip() + 1);
      has.set(id, 0);
    }
    clearInterval(pulse);
    pulse = setInterval(() => others.forEach(feed), BEAT_MS);
    others.forEach(feed);
  }

  function feed(id: number) {
    if (dead || role !== "boss") return;
    const after = next.get(id)! - 1;
    const lines: Line[] = [];
    for (let at = after + 1; at <= tip(); at += 1) lines.push(log.get(at)!);
    const sent: Feed = { epoch, who: me, after, afterEpoch: epochAt(after), lines, safe };
    void peers[id].call("Raft.feed", sent).then((answer: { epoch: number; ok: boolean; tip: number } | undefined) => {
      if (dead || answer === undefined) return;
      if (answer.epoch > epoch) return follow(answer.epoch);
      if (role !== "boss" || epoch !== sent.epoch) return;
      if (answer.ok) {
        has.set(id, Math.max(has.get(id)!, after + lines.length));
        next.set(id, has.get(id)! + 1);
        settle();
      } else if (next.get(id) === after + 1) {
        next.set(id, Math.max(1, Math.min(after, answer.tip + 1)));
        feed(id);
      }
    });
  }

  function settle() {
    for (let at = tip(); at > safe && epochAt(at) === epoch; at -= 1) {
      const copies = 1 + others.filter((id) => has.get(id)! >= at).length;
      if (copies * 2 > peers.length) {
        safe = at;
        deliver();
        return;
      }
    }
  }

  function onPoll(poll: Poll) {
    if (poll.epoch > epoch) follow(poll.epoch);
    const fresh = poll.tipEpoch > epochAt(tip()) || (poll.tipEpoch === epochAt(tip()) && poll.tip >= tip());
    const yes = poll.epoch === epoch && (ballot === null || ballot === poll.who) && fresh;
    if (yes) {
      ballot = poll.who;
      keep();
      snooze();
    }
    return { epoch, yes };
  }

  function onFeed(sent: Feed) {
    if (sent.epoch < epoch) return { epoch, ok: false, tip: tip() };
    follow(sent.epoch);
    snooze();
    if (epochAt(sent.after) !== sent.afterEpoch) return { epoch, ok: false, tip: Math.min(tip(), sent.after - 1) };
    let isChanged = false;
    sent.lines.forEach((line, n) => {
      const at = sent.after + 1 + n;
      if (epochAt(at) === line.t) return;
      for (let old = tip(); old >= at; old -= 1) log.delete(old);
      log.set(at, line);
      isChanged = true;
    });
    if (isChanged) keep();
    safe = Math.max(safe, Math.min(sent.safe, sent.after + sent.lines.length));
    deliver();
    return { epoch, ok: true, tip: tip() };
  }

  const text = disk.readRaftState();
  if (text !== undefined) {
    const saved = JSON.parse(text);
    epoch = saved.epoch;
    ballot = saved.ballot;
    for (const [at, line] of saved.log) log.set(at, line);
  }
  snooze();

  return {
    onPoll,
    onFeed,
    state: (): RaftState => ({ term: epoch, isLeader: role === "boss" }),
    begin(cmd: Json): StartResult {
      if (role !== "boss") return { index: -1, term: epoch, isLeader: false };
      log.set(tip() + 1, { t: epoch, cmd });
      keep();
      settle();
      return { index: tip(), term: epoch, isLeader: true };
    },
    stop() {
      dead = true;
      clearTimeout(alarm);
      clearInterval(pulse);
    },
  };
}

export class Raft {
  private readonly node: ReturnType<typeof makeNode>;

  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    this.node = makeNode(peers, me, persister, applyCh);
  }

  getState() {
    return this.node.state();
  }
  start(command: Json) {
    return this.node.begin(command);
  }
  poll(args: Poll) {
    return this.node.onPoll(args);
  }
  feed(args: Feed) {
    return this.node.onFeed(args);
  }
  snapshot(): void {}
  kill() {
    this.node.stop();
  }
}
