import type { ApplyMsg, Json } from "raftlab";

export type Entry = { readonly t: number; readonly cmd: Json };

export type VoteReq = { term: number; from: number; lastIdx: number; lastTerm: number };
export type VoteRes = { term: number; yes: boolean };
export type AppendReq = {
  term: number;
  from: number;
  prev: number;
  prevTerm: number;
  ents: readonly Entry[];
  commit: number;
};
export type AppendRes = { term: number; ok: boolean; hint: number };
export type SnapReq = { term: number; from: number; idx: number; idxTerm: number; blob: string };
export type SnapRes = { term: number };

export type State = Readonly<{
  id: number;
  n: number;
  mode: "follow" | "stand" | "lead";
  term: number;
  vote: number | null;
  ents: readonly Entry[];
  base: number;
  baseTerm: number;
  blob: string | undefined;
  ci: number;
  done: number;
  idle: number;
  patience: number;
  ayes: readonly number[];
  nxt: readonly number[];
  acked: readonly number[];
  busy: readonly boolean[];
}>;

export type Out =
  | { kind: "save" }
  | { kind: "saveAll" }
  | { kind: "ask"; to: number; req: VoteReq }
  | { kind: "push"; to: number; req: AppendReq }
  | { kind: "ship"; to: number; req: SnapReq }
  | { kind: "emit"; msg: ApplyMsg };

export type Step = readonly [State, readonly Out[]];
export type Answer<R> = readonly [State, readonly Out[], R];
