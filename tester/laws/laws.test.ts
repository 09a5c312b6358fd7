import { runEvent } from "../engine/trace/run-event.fixture";
import { readdirSync } from "node:fs";
import { apply, violationIn, END, firstViolation, stall, start, state } from "./made-trace.fixture";
import type { EventOf, TraceEvent } from "../engine/trace/event";
import { committedByAMajority } from "./committed-by-a-majority";
import { judge, type Law } from "./law";
import { laws } from "./laws";

/** The files in this folder that define no law. */
const NO_LAWS = [
  "key-value-law",
  "linearizable",
  "service-model",
  "happened-before",
  "law",
  "laws",
  "made-trace.fixture",
  "behaviors",
  "check-kinds",
  "index",
  "violation",
];

/** Three laws cover several topics each, so their violations are named after the topic rather than the law. */
const FILES: { [law: string]: string } = { submission: "submission-errors", budget: "budgets", demand: "demands" };

test("every law is listed and has a file named after it", () => {
  const files = readdirSync(__dirname).filter((file) => file.endsWith(".ts") && !file.endsWith(".test.ts"));
  const names = files.map((file) => file.replace(/\.ts$/, "")).filter((name) => !NO_LAWS.includes(name));
  const listed = laws.map(({ name }) => FILES[name] ?? name);
  expect(listed.sort()).toEqual(names.sort());
});

test("disabling a law or a demand leaves the others active", () => {
  const run: EventOf<"run"> = { n: 0, atUs: 0, ...runEvent() };
  const unmet: TraceEvent = { n: 1, atUs: 1, kind: "unmet", demand: "leader", servers: [], expected: "", got: "" };
  expect(judge(laws, run)(unmet)).toMatchObject({ law: "leader" });
  expect(judge(laws, run, ["calm"])(unmet)).toMatchObject({ law: "leader" });
  expect(judge(laws, run, ["leader"])(unmet)).toBeUndefined();
  expect(judge(laws, run, ["demand"])(unmet)).toBeUndefined();
});

test("a law receives only the event kinds that it lists, or all events if it lists none", () => {
  const heard: string[] = [];
  const spy = (name: string, watches?: Law["watches"]): Law => ({
    name,
    title: "",
    source: "",
    often: "",
    watches,
    fold: () => (event) => void heard.push(`${name} ${event.kind}`),
  });
  violationIn([state(0, 1, true), END], [spy("some", ["end"]), spy("all")]);
  expect(heard.slice(-3)).toEqual(["all state", "some end", "all end"]);
  expect(heard.filter((each) => each.startsWith("some"))).toEqual(["some end"]);
});

test("a violation records the first broken law, its source, the event and the time", () => {
  const violation = violationIn([state(0, 5, true), state(1, 6, false), state(1, 5, true)]);
  expect(violation).toMatchObject({
    law: "one-leader-a-term",
    title: "At most one leader per term",
    source: "Raft §5.2",
    n: 6,
    atUs: 300_000,
  });
});

test("a stall ends only the laws that say so, even for a kind of event that they have already received", () => {
  const events = [state(0, 1, true), stall(2), state(1, 1, true)];
  expect(violationIn(events)?.law).toBe("one-leader-a-term");
  expect(
    violationIn(
      events,
      laws.map((law) => ({ ...law, endsAtStall: true })),
    ),
  ).toBeUndefined();
});

test("the laws count a majority by the protocol's votes", () => {
  const appliesAlone = (server: number) => {
    const judged = judge([committedByAMajority], { n: 0, atUs: 0, ...runEvent({ servers: 2 }) }, undefined, {
      votes: (id) => (id === 0 ? 2 : 1),
    });
    return firstViolation(judged, [start(server, "1"), apply(server, 1, "1")])?.law;
  };
  expect([0, 1].map(appliesAlone)).toEqual([undefined, "committed-by-a-majority"]);
});
