import { answeredByTheService } from "./answered-by-the-service";
import {
  apply,
  boot,
  violationIn as findViolation,
  violationAmongFive,
  heard,
  invoke,
  ok,
  tell,
  type TimedEventData,
  wordsOf,
} from "./made-trace.fixture";

/** The first clerk of a cluster of three. */
const C0 = 3;
const violationIn = (...events: TimedEventData[]): object | undefined =>
  wordsOf(findViolation([boot(C0, 1), ...events], [answeredByTheService], "kv"));

test("reports a clerk that answers a read without contacting a server", () => {
  expect(violationIn(...heard(C0, 0), invoke(C0, "get", "x"), ok(C0, "old"))).toEqual({
    law: "answered-by-the-service",
    servers: [C0],
    what: `C0's get("x") returned, but no server had answered it.`,
    expected: "an answer from a server",
    got: "none",
  });
});

test("reports a clerk that doesn't wait for a reply", () => {
  expect(violationIn(invoke(C0, "get", "x"), ...tell(C0, 0), ok(C0, ""))).toMatchObject({
    what: `C0's get("x") returned, but no server had answered it.`,
    got: "none",
  });
});

test("a read may come from one server", () => {
  expect(violationIn(invoke(C0, "get", "x"), ...heard(C0, 0), ok(C0, ""))).toBeUndefined();
});

test("reports an acknowledged write that only one server has received and applied", () => {
  const events = [invoke(C0, "put", "x", "1"), ...tell(C0, 0), apply(0, 1, '"x=1"'), ...tell(0, C0), ok(C0)];
  expect(violationIn(...events)).toEqual({
    law: "answered-by-the-service",
    servers: [C0],
    what: `C0's put("x", "1") was answered, but no majority could have stored it.`,
    expected: "at least 2 of 3 servers known to have received it",
    got: "S0",
  });
});

test("reports an acknowledged write that a majority has received but no server has applied", () => {
  const acknowledged = [invoke(C0, "append", "x", "1"), ...tell(C0, 0), ...heard(0, 1)];
  const answered = { what: `C0's append("x", "1") was answered, but no server had applied it.`, got: "none" };
  expect(violationIn(apply(0, 1, '"other"'), ...acknowledged, ...tell(0, C0), ok(C0))).toMatchObject(answered);
  expect(violationIn(...acknowledged, ...tell(0, C0), apply(0, 1, '"x"'), ok(C0))).toMatchObject(answered);
  expect(violationIn(...acknowledged, apply(0, 1, '"x"'), ...tell(0, C0), ok(C0))).toBeUndefined();
});

test("a server may acknowledge a write after learning that another server applied it", () => {
  const applied = [invoke(C0, "put", "x", "1"), ...tell(C0, 0), ...heard(0, 1), apply(0, 1, '"x"')];
  expect(violationIn(...applied, ...tell(0, 2), ...tell(2, C0), ok(C0))).toBeUndefined();
});

test("an empty append doesn't have to be replicated", () => {
  expect(violationIn(invoke(C0, "append", "x", ""), ...heard(C0, 0), ok(C0))).toBeUndefined();
});

test("a write needs three of five servers", () => {
  const written = (...copies: TimedEventData[]) =>
    violationAmongFive(
      answeredByTheService,
      [invoke(5, "put", "x", "1"), ...tell(5, 0), ...copies, apply(0, 1, "1"), ...tell(0, 5), ok(5)],
      "kv",
    );
  expect(written(...heard(0, 1))).toMatchObject({
    expected: "at least 3 of 5 servers known to have received it",
    got: "S0, S1",
  });
  expect(written(...heard(0, 1), ...heard(0, 4))).toBeUndefined();
});

test("what the servers did for one write doesn't count for the clerk's next", () => {
  const stored = (): TimedEventData[] => [...tell(C0, 0), ...heard(0, 1)];
  const first = [invoke(C0, "put", "x", "1"), ...stored(), apply(0, 1, "1"), ...tell(0, C0), ok(C0)];
  const second = (...events: TimedEventData[]) =>
    violationIn(...first, invoke(C0, "put", "x", "2", 2), ...events, ok(C0, undefined, 2));
  expect(second(...heard(C0, 0))).toMatchObject({ got: "S0" });
  expect(second(...stored(), ...tell(0, C0))).toMatchObject({ got: "none" });
});

test("an operation is still checked after another clerk's has returned", () => {
  const other = [invoke(4, "get", "x", undefined, 2), ...heard(4, 0), ok(4, "", 2)];
  expect(violationIn(invoke(C0, "get", "x"), ...other, ok(C0, ""))).toMatchObject({ servers: [C0] });
});
