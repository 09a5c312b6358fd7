import { announcedCounters } from "./id-counters";
import { tokensOf } from "../tokens";

function announced(body: string, constructor = "MakeClerk"): string {
  return announcedCounters(tokensOf(`package p\nfunc ${constructor}() { ${body} }`), new Set(["next"])).trim();
}

test.each(["next++", "next += 1", "id := next.Add(1)", "id := atomic.AddInt64(&next, 1)"])(
  "%s is recognized as an ID counter",
  (body) => {
    expect(announced(body)).toBe("func init() { raftlabCounter(&next) }");
  },
);

test.each(["ck.next++", "other++", "next := 0; next++", 'print(" a next ++")'])("%s doesn't", (body) => {
  expect(announced(body)).toBe("");
});

test("a server's counter is left unchanged", () => {
  expect(announced("next++", "MakeRSM")).toBe("");
});
