import { crash, crashMidTurn, state, type TimedEventData } from "../../../laws/made-trace.fixture";
import { RevealedTerms } from "./revealed-terms";

let calls = 0;

/** A reply that arrives. */
function reply(term: unknown, { server = 0, to = 1, method = "vote" } = {}): TimedEventData[] {
  const call = ++calls;
  return [
    { kind: "send", server: to, to: server, call, method, args: "null" },
    { kind: "answer", server, to, call, reply: JSON.stringify({ term, size: 99, note: "x" }) },
    { kind: "return", server: to, from: server, call },
  ];
}

test.each<[string, TimedEventData[], number]>([
  ["a reply to a peer", [...reply(3), state(0, 3, false)], 3],
  ["a reply to itself", [...reply(3, { to: 0 }), state(0, 3, false)], 2],
  ["a reply to a clerk", [...reply(3, { to: 3 }), state(0, 3, false)], 2],
  ["another server's reply", [...reply(2), ...reply(3, { server: 2 }), state(2, 3, false)], 2],
  ["another number in another method", reply(7, { method: "other" }), 2],
  ["a reply whose field is below the term", reply(1), 0],
  ["a reply in an earlier term", [...reply(1), state(0, 1, false)], 2],
  ["a crash between turns", [...reply(2), crash(0)], 2],
  ["a crash that hides the term of a reply", [...reply(2), crashMidTurn(0)], 0],
])("the highest term that S0 has revealed after terms 1 and 2, and %s", (_, last, highest) => {
  const revealed = new RevealedTerms(3);
  const turns = [[...reply(1), state(0, 1, false)], [...reply(2), state(0, 2, false)], last];
  for (const [atUs, turn] of turns.entries()) for (const event of turn) revealed.see({ n: 0, atUs, ...event });
  expect(revealed.highest(0)).toBe(highest);
});
