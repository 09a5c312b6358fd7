/** Tests how the history that the labs' laws share records and describes requests. */
import { History, lawOnHistory, show, showResult, type Line } from "../../labs/shared/versioned/history";
import { C0, C1, G1, G2, OK, Script, STORE } from "./script.fixture";

function linesOf(script: Script): string[] | undefined {
  const law = lawOnHistory("Lists the requests", (history) => ({
    unmet: () => ({ what: "", ...history.evidence(history.linesOfCalls(history.sent)) }),
  }));
  return script.timeOut(C0).evidenceOf(law);
}

const sent = (): Script => new Script().send(C0, STORE, "Store.put", {});
const answered = (): Script => sent().deliver().answer(OK);
const REPLY = { call: 0, part: "reply", from: STORE, to: C0 } as const;

test.each<[string, () => Script]>([
  ["C0: put → never arrived", () => sent().add({ kind: "lose", ...REPLY, part: "request", why: "lost" })],
  ["C0: put → no reply", () => sent().deliver()],
  ["C0: put → OK, reply lost", () => answered().add({ kind: "lose", ...REPLY, why: "lost" })],
  ["C0: put → OK, reply held", () => answered().add({ kind: "held", ...REPLY })],
  [
    "C0: put → OK",
    () =>
      answered()
        .add({ kind: "held", ...REPLY })
        .arrive(),
  ],
  ["C0: put → OK", () => sent().deliver().deliver(-1, 1).answer(OK)],
  ["net: a copy of C0's put reaches S0: ErrVersion", () => answered().deliver(-1, 1).answer({ status: "ErrVersion" })],
])("a request's fate: %s", (line, script) => {
  expect(linesOf(script())).toEqual([line]);
});

test("a client's equal requests share a line at the last reply that arrived, and servers' requests are left out", () => {
  const script = new Script().call(G2, G1, "Raft.x", {}, OK);
  for (const server of [G2, G1, G2]) script.call(C0, server, "Group.get", {}, OK);
  script.call(C1, G1, "Group.get", {}, OK).call(C0, G1, "Group.get", {}).answer(OK);
  expect(linesOf(script)).toEqual(["C0: get at S1, S2 → OK (4 times)", "C1: get at S1 → OK"]);
});

describe("evidence", () => {
  const lines = (texts: string): Line[] => [...texts].map((text, n) => ({ n, atUs: n * 1_000, text }));
  const evidence = (all: Line[], kept?: Line[]) =>
    new History({ servers: 1, nameOf: String, groups: [] }).evidence(all, kept);

  test("has at most seven lines: the kept ones and the latest", () => {
    const all = lines("abcdefghi");
    expect(evidence(all.toReversed()).evidenceAt).toEqual([2, 3, 4, 5, 6, 7, 8]);
    expect(evidence(all, [all[8], all[0]]).evidenceAt).toEqual([0, 3, 4, 5, 6, 7, 8]);
    expect(evidence([], all).evidenceAt).toEqual([2, 3, 4, 5, 6, 7, 8]);
    expect(evidence(lines("abcdefgha")).evidenceAt).toEqual([2, 3, 4, 5, 6, 7, 8]);
  });

  test("merges equal lines, but not across a kept one", () => {
    const all = lines("aaba");
    expect(evidence(all, [all[2]]).evidence).toEqual(["0.001 s  a (2 times)", "0.002 s  b", "0.003 s  a"]);
  });
});

test.each([
  [undefined, "nothing"],
  ['{"a":1}', '{"a":1}'],
  ['x{"a"}', '"x{\\"a\\"}"'],
  ['{"a"}x', '"{\\"a\\"}x"'],
  ["abcdefghijklmnopqrstuv", '"abcdefghijklmnopqrstuv"'],
  ["abcdefghijklmnopqrstuvw", '"abcdefghij…nopqrstuvw"'],
])("the value %j is shown as %s", (value, text) => {
  expect(show(value)).toBe(text);
});

test.each([
  ["two words", '"two words"'],
  [{ status: 1 }, '{"status":1}'],
  [{ status: "ErrNoKey", version: 0 }, "ErrNoKey"],
])("the result %j is shown as %s", (result, text) => {
  expect(showResult(result)).toBe(text);
});
