import type { Happening, TraceEvent } from "../engine/trace/event";
import { Trace } from "../engine/trace/trace";
import { DEMANDS } from "../laws/demands";
import { sameCommandSameIndex } from "../laws/same-command-same-index";
import { lawWords } from "../protocols/vr/law-words";
import { VIOLATION } from "../run/result.fixture";
import { oftenIn } from "./often";

function left(often: string, ...happenings: Happening[]): string {
  const trace = new Trace();
  for (const happening of happenings) trace.record(0, happening);
  return oftenIn(trace.events, { ...VIOLATION, often, servers: [0, 1], atUs: 1_000 });
}

const state = (server: number, term: number, isLeader = true): Happening => ({ kind: "state", server, term, isLeader });
const apply = (server: number): Happening => ({ kind: "apply", server, index: 1, command: "1" });
const CRASH: Happening = { kind: "crash", server: 0, incarnation: 1, kept: 0, cut: 0 };

test("a crash is no cause in a run without one", () => {
  const { often } = sameCommandSameIndex;
  expect(left(often, state(0, 1), state(1, 2), CRASH)).toBe(often);
  expect(left(often, state(0, 1), state(1, 2))).toBe(
    "a leader commits an entry that a later leader may not have, or a follower keeps an entry that conflicts.",
  );
});

test("a backup isn't said to lack what it has", () => {
  const often = lawWords.agreement!.often!;
  expect(left(often, apply(0), apply(1))).toBe("");
  expect(left(often, apply(0))).toBe(often);
});

test("servers that go through term after term aren't said to have given up", () => {
  const { often } = DEMANDS.leader;
  expect(left(often, state(0, 1, false))).toBe(often);
  expect(left(often, ...[1, 2, 3].map((term) => state(0, term, false)))).toBe("");
});

test("the causes of a course's own law are checked, too", () => {
  expect(left("a counter is off by one, or it isn't restored from a snapshot.")).toBe("a counter is off by one.");
});

test("a server that is alone gets no refusal, and no reply", () => {
  const run = (servers: number) => [{ kind: "run", servers, n: 0, atUs: 0 }] as TraceEvent[];
  const violation = { ...VIOLATION, law: "agreement", often: DEMANDS.agreement.often };
  expect(oftenIn(run(1), violation)).toContain("one that is alone gets none");
  expect(oftenIn(run(3), violation)).toContain("after a refusal");
});
