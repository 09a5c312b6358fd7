import type { Json } from "raftlab";
import type {
  Answer,
  AppendReq,
  AppendRes,
  Entry,
  Out,
  SnapReq,
  SnapRes,
  State,
  Step,
  VoteReq,
  VoteRes,
} from "./model";

export const TICK_MS = 25;
const BEAT = 4;
const MIN_WAIT = 14;
const SPREAD = 14;
const SAVE: Out = { kind: "save" };
const SAVE_ALL: Out = { kind: "saveAll" };

export const tip = (s: State): number => s.base + s.ents.length;
const at = (s: State, i: number): Entry => s.ents[i - s.base - 1];
const termAt = (s: State, i: number): number => (i === s.base ? s.baseTerm : at(s, i).t);
const after = (s: State, i: number): readonly Entry[] => s.ents.slice(i - s.base);
const others = (s: State): number[] => [...Array(s.n).keys()].filter((p) => p !== s.id);
const quorum = (s: State): number => Math.floor(s.n / 2) + 1;
const draw = (dice: number): number => MIN_WAIT + Math.floor(dice * SPREAD);

function chain(first: Step, ...rest: ((s: State) => Step)[]): Step {
  return rest.reduce<Step>(([s, outs], f) => {
    const [s2, more] = f(s);
    return [s2, [...outs, ...more]];
  }, first);
}

export function fresh(id: number, n: number, dice: number): State {
  return {
    id,
    n,
    mode: "follow",
    term: 0,
    vote: null,
    ents: [],
    base: 0,
    baseTerm: 0,
    blob: undefined,
    ci: 0,
    done: 0,
    idle: 0,
    patience: draw(dice),
    ayes: [],
    nxt: [],
    acked: [],
    busy: [],
  };
}

export function encode(s: State): string {
  return JSON.stringify({ term: s.term, vote: s.vote, ents: s.ents, base: s.base, baseTerm: s.baseTerm });
}

export function revive(s: State, text: string, blob: string | undefined): State {
  const disk = JSON.parse(text) as Pick<State, "term" | "vote" | "ents" | "base" | "baseTerm">;
  return { ...s, ...disk, blob, ci: disk.base, done: disk.base };
}

function observe(s: State, term: number): Step {
  if (term <= s.term) return [s, []];
  return [{ ...s, term, vote: null, mode: "follow" }, [SAVE]];
}

export function onTick(state: State, dice: number): Step {
  const s = { ...state, idle: state.idle + 1 };
  if (s.mode === "lead") return s.idle >= BEAT ? beat(s) : [s, []];
  return s.idle >= s.patience ? campaign(s, dice) : [s, []];
}

function campaign(state: State, dice: number): Step {
  const s: State = {
    ...state,
    mode: "stand",
    term: state.term + 1,
    vote: state.id,
    ayes: [state.id],
    idle: 0,
    patience: draw(dice),
  };
  const req: VoteReq = { term: s.term, from: s.id, lastIdx: tip(s), lastTerm: termAt(s, tip(s)) };
  const asks = others(s).map((to): Out => ({ kind: "ask", to, req }));
  return chain([s, [SAVE, ...asks]], tally);
}

function tally(s: State): Step {
  if (s.ayes.length < quorum(s)) return [s, []];
  return beat({
    ...s,
    mode: "lead",
    nxt: Array<number>(s.n).fill(tip(s) + 1),
    acked: Array<number>(s.n).fill(0),
    busy: Array<boolean>(s.n).fill(false),
  });
}

export function onVoteReq(state: State, m: VoteReq): Answer<VoteRes> {
  const [s, outs] = observe(state, m.term);
  const mine = termAt(s, tip(s));
  const current = m.lastTerm > mine || (m.lastTerm === mine && m.lastIdx >= tip(s));
  const free = s.vote === null || s.vote === m.from;
  if (m.term < s.term || !free || !current) return [s, outs, { term: s.term, yes: false }];
  return [{ ...s, vote: m.from, idle: 0 }, [SAVE], { term: s.term, yes: true }];
}

export function onVoteRes(s: State, from: number, req: VoteReq, res: VoteRes): Step {
  if (res.term > s.term) return observe(s, res.term);
  if (s.mode !== "stand" || req.term !== s.term) return [s, []];
  if (!res.yes || s.ayes.includes(from)) return [s, []];
  return tally({ ...s, ayes: [...s.ayes, from] });
}

function message(s: State, to: number): Out {
  const prev = s.nxt[to] - 1;
  if (prev < s.base) {
    return {
      kind: "ship",
      to,
      req: { term: s.term, from: s.id, idx: s.base, idxTerm: s.baseTerm, blob: s.blob ?? "" },
    };
  }
  return {
    kind: "push",
    to,
    req: { term: s.term, from: s.id, prev, prevTerm: termAt(s, prev), ents: after(s, prev), commit: s.ci },
  };
}

function beat(s: State): Step {
  return [{ ...s, idle: 0 }, others(s).map((p) => message(s, p))];
}

function feed(s: State): Step {
  const hungry = others(s).filter((p) => !s.busy[p] && s.nxt[p] <= tip(s));
  const busy = s.busy.map((b, p) => b || hungry.includes(p));
  return [{ ...s, busy }, hungry.map((p) => message(s, p))];
}

export function onPropose(s: State, cmd: Json): Step {
  const ents = [...s.ents, { t: s.term, cmd }];
  return chain([{ ...s, ents }, [SAVE]], feed, advance);
}

function advance(s: State): Step {
  const marks = s.acked.with(s.id, tip(s)).toSorted((a, b) => b - a);
  const safe = marks[quorum(s) - 1];
  if (safe <= s.ci || termAt(s, safe) !== s.term) return [s, []];
  return deliver({ ...s, ci: safe });
}

function deliver(s: State): Step {
  const outs = after(s, s.done)
    .slice(0, s.ci - s.done)
    .map((e, k): Out => ({ kind: "emit", msg: { index: s.done + k + 1, command: e.cmd } }));
  return [{ ...s, done: s.ci }, outs];
}

function heed(state: State, term: number): Step {
  const [s, outs] = observe(state, term);
  return [{ ...s, mode: "follow", idle: 0 }, outs];
}

function runStart(s: State, i: number): number {
  return i > s.base + 1 && termAt(s, i - 1) === termAt(s, i)
    ? s.base + 1 + s.ents.findIndex((e) => e.t === termAt(s, i))
    : i;
}

function merge(s: State, m: AppendReq): Step {
  const k = m.ents.findIndex((e, j) => {
    const i = m.prev + 1 + j;
    return i > s.base && (i > tip(s) || termAt(s, i) !== e.t);
  });
  if (k === -1) return [s, []];
  const kept = s.ents.slice(0, m.prev + k - s.base);
  return [{ ...s, ents: [...kept, ...m.ents.slice(k)] }, [SAVE]];
}

function learn(s: State, m: AppendReq): Step {
  const ci = Math.min(m.commit, m.prev + m.ents.length);
  return ci > s.ci ? deliver({ ...s, ci }) : [s, []];
}

export function onAppendReq(state: State, m: AppendReq): Answer<AppendRes> {
  if (m.term < state.term) return [state, [], { term: state.term, ok: false, hint: 0 }];
  const [s, outs] = heed(state, m.term);
  if (m.prev > tip(s)) return [s, outs, { term: s.term, ok: false, hint: tip(s) + 1 }];
  if (m.prev > s.base && termAt(s, m.prev) !== m.prevTerm) {
    return [s, outs, { term: s.term, ok: false, hint: runStart(s, m.prev) }];
  }
  const step = chain(
    [s, outs],
    (x) => merge(x, m),
    (x) => learn(x, m),
  );
  return [...step, { term: s.term, ok: true, hint: 0 }];
}

function confirm(s: State, p: number, upto: number): Step {
  if (upto < s.acked[p]) return [s, []];
  const moved = { ...s, acked: s.acked.with(p, upto), nxt: s.nxt.with(p, upto + 1), busy: s.busy.with(p, false) };
  return chain(advance(moved), feed);
}

export function onAppendRes(s: State, p: number, req: AppendReq, res: AppendRes): Step {
  if (res.term > s.term) return observe(s, res.term);
  if (s.mode !== "lead" || req.term !== s.term) return [s, []];
  if (res.ok) return confirm(s, p, req.prev + req.ents.length);
  if (req.prev !== s.nxt[p] - 1) return [s, []];
  const back = Math.max(res.hint, s.acked[p] + 1);
  return feed({ ...s, nxt: s.nxt.with(p, back), busy: s.busy.with(p, false) });
}

export function onCompact(s: State, idx: number, blob: string): Step {
  if (idx <= s.base) return [s, []];
  return [{ ...s, ents: after(s, idx), base: idx, baseTerm: termAt(s, idx), blob }, [SAVE_ALL]];
}

export function onSnapReq(state: State, m: SnapReq): Answer<SnapRes> {
  if (m.term < state.term) return [state, [], { term: state.term }];
  const [s, outs] = heed(state, m.term);
  if (m.idx <= s.ci) return [s, outs, { term: s.term }];
  const ents = m.idx <= tip(s) && termAt(s, m.idx) === m.idxTerm ? after(s, m.idx) : [];
  const emit: Out = { kind: "emit", msg: { snapshot: m.blob, snapshotIndex: m.idx, snapshotTerm: m.idxTerm } };
  return [
    { ...s, ents, base: m.idx, baseTerm: m.idxTerm, blob: m.blob, ci: m.idx, done: m.idx },
    [SAVE_ALL, emit],
    { term: s.term },
  ];
}

export function onSnapRes(s: State, p: number, req: SnapReq, res: SnapRes): Step {
  if (res.term > s.term) return observe(s, res.term);
  if (s.mode !== "lead" || req.term !== s.term) return [s, []];
  return confirm(s, p, req.idx);
}
