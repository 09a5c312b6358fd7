import { parseEdits } from "./edit";
import { Edits } from "./edits";
import { parseMoves, formatMoves, type Move } from "./moves";

const EVERY_KIND: Move[] = [
  { kind: "wait", us: 250_125 },
  ...(
    ["crash", "restart", "pause", "resume", "timeOut", "command", "snapshot", "disconnect", "reconnect"] as const
  ).map((kind) => ({ kind, node: 12 })),
  ...(["cut", "cutOneWay", "mend"] as const).map((kind) => ({ kind, from: 0, to: 4 })),
  ...(["hold", "drop"] as const).map((kind) => ({ kind, from: 1, to: 0, newer: 2 })),
  ...(["release", "discard"] as const).map((kind) => ({ kind, hold: 0 })),
  { kind: "heal" },
  { kind: "clerk", client: "" },
  { kind: "clerk", client: "the_controller" },
  { kind: "ask", node: 5, op: "put", args: ["x", "1", 1, "", `$(a) "b", %c% \\ 日本 \ud800`, null, { a: [true] }] },
];

test("every kind of move round-trips through text that is safe in shells, file names and URLs", () => {
  const text = formatMoves(EVERY_KIND);
  expect(text).toMatch(/^[\w.-]+$/);
  expect(new Edits(parseEdits(`u${text},f2`)).last("moves")?.moves).toEqual(EVERY_KIND);
});

test("a token keeps its meaning", () => {
  expect(formatMoves(EVERY_KIND.slice(0, -2))).toBe(
    "w250.125_x12_b12_p12_r12_t12_c12_s12_i12_j12_k0.4_o0.4_m0.4_h1.0.2_d1.0.2_f0_l0_a_n",
  );
});

test.each(["", "x", "x1_", "x1.2", "k1", "z1", "w1.2345", "w120000_w1", "q5", "q5.put.-7", "q5.-31", "a1", "n-31"])(
  "%j is not a valid list of moves",
  (text) => {
    expect(parseMoves(text)).toBeUndefined();
    expect(() => new Edits(parseEdits(`u${text}`))).toThrow("copy the whole token from the playground again");
  },
);
