import { runEvent } from "../../engine/trace/run-event.fixture";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { encode } from "../../engine/trace/codec";
import type { TraceEvent } from "../../engine/trace/event";
import { readHistory, type ParsedHistory, type ModelName } from "./history";

/** Summarizes each operation of a history: client, description, start and end. */
function describeOperations({ model, operations }: ParsedHistory): string[] {
  return operations.map(
    ({ client, input, output, invokedAt, returnedAt }) =>
      `${client} ${model.tell(input, output)} ${invokedAt}-${returnedAt ?? ""}`,
  );
}

function problems(text: string, model?: ModelName): string[] {
  return readHistory(text, model).problems.map(({ line, text }) => `${line} ${text}`);
}

const PAIR = [
  `{:process 0, :type :invoke, :f :append, :key "k", :value "a"}`,
  `{:process 1, :type :invoke, :f :get, :key "k", :value nil}`,
  `{:process 0, :type :ok, :f :append, :key "k", :value "a"}`,
  `{:process 1, :type :ok, :f :get, :key "k", :value "a"}`,
];
const PAIR_LINES = [`0 append("k", "a") 1-3`, `1 get("k") → "a" 2-4`];

describe("Jepsen's EDN", () => {
  test("reads one event per line and skips comments and blank lines", () => {
    const history = readHistory(["; a comment", ...PAIR, "", ""].join("\r\n"));
    expect(history).toMatchObject({ name: "key-value", clock: "line", problems: [] });
    expect(describeOperations(history)).toEqual([`0 append("k", "a") 2-4`, `1 get("k") → "a" 3-5`]);
  });

  test("reads a vector of events regardless of line breaks", () => {
    expect(describeOperations(readHistory(`[${PAIR.join("\n ")}]\n`))).toEqual(PAIR_LINES);
    // Events on the same line are ordered by their position.
    expect(describeOperations(readHistory(`[${PAIR.join(" ")}]`))).toEqual([
      `0 append("k", "a") 1-3`,
      `1 get("k") → "a" 2-4`,
    ]);
    const printed = PAIR.map((event) => event.replaceAll(", ", ",\n  "));
    expect(describeOperations(readHistory(`[${printed.join("\n ")}]`))).toEqual([
      `0 append("k", "a") 1-11`,
      `1 get("k") → "a" 6-16`,
    ]);
  });

  test("accepts extra fields, tags and nemesis events", () => {
    const history = readHistory(
      [
        `{:process :nemesis, :type :info, :f :start, :value #{"n1" "n2"}}`,
        `#jepsen.history.Op{:index 0, :time 1500000, :process 0, :type :invoke, :f :write, :value 3}`,
        `#jepsen.history.Op{:index 1, :time 2500000, :process 0, :type :ok, :f :write, :value 3, :error [:a {:b 1}]}`,
      ].join("\n"),
    );
    expect(describeOperations(history)).toEqual(["0 write(3) 2-3"]);
    expect([...history.timesUs]).toEqual([
      [2, 1500],
      [3, 2500],
    ]);
  });

  test("reads register operations, drops failed ones and leaves indeterminate ones pending", () => {
    const history = readHistory(
      [
        `{:process 0, :type :invoke, :f :read, :value nil}`,
        `{:process 1, :type :invoke, :f :cas, :value [1 2]}`,
        `{:process 2, :type :invoke, :f :write, :value 1}`,
        `{:process 3, :type :invoke, :f :cas, :value [2 nil]}`,
        `{:process 4, :type :invoke, :f :write, :value "1"}`,
        `{:process 0, :type :ok, :f :read, :value nil}`,
        `{:process 1, :type :fail, :f :cas, :value [1 2]}`,
        `{:process 2, :type :info, :f :write, :value 1, :error :timed-out}`,
        `{:process 3, :type :ok, :f :cas, :value [2 nil]}`,
      ].join("\n"),
    );
    expect(history).toMatchObject({ name: "register", problems: [] });
    expect(describeOperations(history)).toEqual([
      "0 read → nil 1-6",
      "2 write(1) 3-",
      "3 cas(2, nil) → true 4-9",
      `4 write("1") 5-`,
    ]);
  });

  test("registers by key, as jepsen.independent writes them", () => {
    const history = readHistory(
      [
        `{:process 0, :type :invoke, :f :read, :value [7 nil]}`,
        `{:process 0, :type :ok, :f :read, :value [7 3]}`,
        `{:process 0, :type :invoke, :f :cas, :value [8 [1 2]]}`,
        `{:process 0, :type :ok, :f :cas, :value [8 [1 2]]}`,
      ].join("\n"),
    );
    expect(history.operations.map(({ input }) => history.model.partOf(input))).toEqual(["7", "8"]);
    expect(describeOperations(history)).toEqual(["0 read → 3 1-2", "0 cas(1, 2) → true 3-4"]);
  });
});

describe("jepsen.util's log lines", () => {
  const columns = [
    "0\t:invoke\t:read\tnil",
    "3\t:invoke\t:cas\t[1 2]",
    "0\t:ok\t:read\t4",
    "3\t:info\t:cas\t:timed-out",
  ];

  test.each([
    ["as the logger once wrote them", (line: string) => `INFO  jepsen.util - ${line}`],
    ["as it does now", (line: string) => `2026-01-02 10:11:12,345{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ${line}`],
    ["the columns alone", (line: string) => line],
    ["spaces for tabs", (line: string) => `INFO  jepsen.util - ${line.replaceAll("\t", "   ")}`],
    ["an error behind", (line: string) => `INFO  jepsen.util - ${line}\t{:not "whole`],
  ])("%s", (_, write) => {
    const history = readHistory(columns.map(write).join("\n"));
    expect(history.problems).toEqual([]);
    expect(describeOperations(history)).toEqual(["0 read → 4 1-3", "3 cas(1, 2) → ? 2-"]);
  });

  test("ignores unrelated log lines", () => {
    const lines = ["INFO  jepsen.core - Worker 0 starting", ...columns.map((line) => `INFO  jepsen.util - ${line}`)];
    lines.push("INFO  jepsen.util - :nemesis\t:info\t:start\tnil");
    expect(describeOperations(readHistory(lines.join("\n")))).toEqual(["0 read → 4 2-4", "3 cas(1, 2) → ? 3-"]);
  });
});

describe("the kit's own trace", () => {
  const events: TraceEvent[] = [
    { n: 0, atUs: 0, ...runEvent({ lab: "3a" }) },
    { n: 1, atUs: 10, kind: "boot", server: 0, incarnation: 1 },
    { n: 2, atUs: 20, kind: "invoke", server: 3, operation: 1, op: "put", key: "k", value: "a" },
    { n: 3, atUs: 30, kind: "invoke", server: 4, operation: 2, op: "get", key: "k" },
    { n: 7, atUs: 40, kind: "ok", server: 3, operation: 1 },
    { n: 8, atUs: 50, kind: "ok", server: 4, operation: 2, value: "" },
    { n: 9, atUs: 60, kind: "invoke", server: 4, operation: 3, op: "append", key: "k", value: "b" },
    { n: 10, atUs: 70, kind: "end" },
  ];
  const jsonl = (some: readonly TraceEvent[]) => some.map((event) => `${encode(event)}\n`).join("");

  test("identifies clerks by name and events by number", () => {
    const history = readHistory(jsonl(events));
    expect(history).toMatchObject({ name: "key-value", clock: "event", problems: [] });
    expect(describeOperations(history)).toEqual([
      `C0 put("k", "a") 2-7`,
      `C1 get("k") → "" 3-8`,
      `C1 append("k", "b") 9-`,
    ]);
    expect(history.timesUs.get(7)).toBe(40);
  });

  test("is rejected if its format is newer", () => {
    const newer = jsonl(events).replace('"format":2', '"format":3');
    expect(readHistory(newer).problems[0].text).toMatch(
      /starts a trace in format 3, but this version of raftlab reads only formats up to 2/,
    );
  });

  test("can be read when it contains only clerk events", () => {
    const history = readHistory(jsonl(events.filter(({ kind }) => kind === "invoke" || kind === "ok")));
    expect(describeOperations(history)).toEqual([
      `C3 put("k", "a") 2-7`,
      `C4 get("k") → "" 3-8`,
      `C4 append("k", "b") 9-`,
    ]);
  });

  test.each([
    [
      `{"n":1,"atUs":2,"kind":"invoke","server":3,"operation":1,"op":"get"}`,
      /^1 is an `invoke` event with an invalid field "key"/,
    ],
    [`{"n":1,"atUs":2,"kind":"ok","server":"x","operation":1}`, /^1 is an `ok` event with an invalid field "server"/],
    [`{"n":1,"atUs":2,"kind":`, /^1 isn't a valid JSON object: /],
    [`{"n":1}`, /^1 isn't a trace event: \{"n":1\}$/],
    [
      `{"n":1,"atUs":2,"kind":"ok","server":3,"operation":1}`,
      /^1 reports ok for client C3, which has no open operation$/,
    ],
  ])("nonsense: %s", (line, sentence) => {
    expect(problems(line)).toEqual([expect.stringMatching(sentence)]);
  });

  test("reports a return that doesn't match the pending operation", () => {
    const wrong = { ...events[4], operation: 5 } as TraceEvent;
    expect(problems(jsonl([events[0], events[2], wrong]))).toEqual([
      "3 reports ok for operation 5, but the open operation of client C0 is the put from line 2 (operation 1)",
    ]);
  });
});

describe("invalid histories are reported with line numbers", () => {
  const put = (rest: string) => `{:process 0, ${rest}}`;
  const invoke = put(`:type :invoke, :f :put, :key "k", :value "a"`);

  test.each<[string, string[], string]>([
    ["a return without an invoke", [PAIR[2]], "1 reports ok for client 0, which has no open operation"],
    ["two returns", [PAIR[0], PAIR[2], PAIR[2]], "3 reports ok for client 0, which has no open operation"],
    ["two open operations", [invoke, invoke], "2 invokes put for client 0, whose put from line 1 is still open"],
    [
      "a return of another function",
      [invoke, put(`:type :ok, :f :get, :key "k", :value ""`)],
      "2 reports ok for get, but the open operation of client 0 is the put from line 1",
    ],
    [
      "a return for another key",
      [invoke, put(`:type :fail, :f :put, :key "q"`)],
      '2 reports fail for key "q", but the open operation of client 0 is the put from line 1 (key "k")',
    ],
    [
      "a return with another text",
      [invoke, put(`:type :ok, :f :put, :key "k", :value "b"`)],
      "2 completes a put with a different value than its invocation",
    ],
    [
      "an unknown function",
      [...PAIR, put(`:type :invoke, :f :delete, :key "k"`)],
      "5 calls delete, but a key-value history has only get, put, append",
    ],
    [
      "functions of two models",
      [...PAIR, put(`:type :invoke, :f :read, :value nil`)],
      "5 calls read, but a key-value history has only get, put, append",
    ],
    [
      "a get without an answer",
      [PAIR[1], `{:process 1, :type :ok, :f :get, :key "k"}`],
      "2 completes a get but doesn't say what value was read",
    ],
    ["no key", [put(`:type :invoke, :f :get`)], "1 calls get without a key"],
    ["nothing to put", [put(`:type :invoke, :f :put, :key "k"`)], "1 calls put without a value to put"],
    [
      "no text to append",
      [put(`:type :invoke, :f :append, :key "k", :value 3`)],
      "1 calls append without a string to append",
    ],
    ["no process", [`{:type :invoke, :f :get, :key "k"}`], "1 has no :process number"],
    [
      "an unknown type",
      [put(`:type :maybe, :f :get`)],
      "1 has no valid :type: expected one of :invoke, :ok, :fail, :info",
    ],
    ["no function", [put(`:type :invoke`)], "1 has no :f, the function that was called"],
    ["a cas without its pair", [put(`:type :invoke, :f :cas, :value 3`)], "1 calls cas without a vector [from to]"],
    ["a write of nothing", [put(`:type :invoke, :f :write`)], "1 calls write without a value"],
    [
      "a read of another key",
      [put(`:type :invoke, :f :read, :value [7 nil]`), put(`:type :ok, :f :read, :value [8 1]`)],
      "2 completes a read with a different key than its invocation",
    ],
    [
      "a cas that was another",
      [put(`:type :invoke, :f :cas, :value [1 2]`), put(`:type :ok, :f :cas, :value [1 3]`)],
      "2 completes a cas with a different value than its invocation",
    ],
    ["a line cut off", [PAIR[0], PAIR[1].slice(0, 30), PAIR[2]], `2 isn't a complete EDN map: ${PAIR[1].slice(0, 30)}`],
    ["a text without its end", [PAIR[0].slice(0, -2), PAIR[2]], `1 isn't a complete EDN map: ${PAIR[0].slice(0, -2)}`],
    ["a bracket too many", [`${PAIR[0]}}`, PAIR[2]], `1 isn't a complete EDN map: ${PAIR[0]}}`],
    ["words after an event", [PAIR[0], `${PAIR[2]} indeed`], `2 isn't a valid EDN map: ${PAIR[2]} indeed`],
    ["a vector without its end", [`[${PAIR[0]}`, PAIR[2]], "1 opens a vector of events that is never closed"],
    [
      "a log line without its columns",
      ["INFO  jepsen.util - 0\t:invoke\t:read\tnil", "INFO  jepsen.util - 0 :ok :read"],
      "2 doesn't have the columns client, :type, :f and value: INFO  jepsen.util - 0 :ok :read",
    ],
    ["a log line whose value is cut off", ["0\t:invoke\t:cas\t[1"], "1 has the value [1, which isn't EDN"],
    [
      "another kind of file",
      ["<html>"],
      "1 doesn't start a history: expected a raftlab trace, or Jepsen's EDN, JSON or log format",
    ],
  ])("%s", (_, lines, sentence) => {
    // Follow-on errors may come after the first one, such as a completion whose invocation was unreadable.
    expect(problems(lines.join("\n"))[0]).toBe(sentence);
  });

  test("an operation that the requested model doesn't have", () => {
    expect(problems(PAIR[0], "register")).toEqual(["1 calls append, but a register history has only read, write, cas"]);
  });

  test("only the first error of each client is reported", () => {
    expect(problems([PAIR[2], PAIR[2], PAIR[3]].join("\n"))).toEqual([
      "1 reports ok for client 0, which has no open operation",
      "3 reports ok for client 1, which has no open operation",
    ]);
  });

  test("truncating or corrupting a valid file never makes the reader throw", () => {
    const text = PAIR.join("\n");
    for (let i = 0; i < text.length; i++) {
      for (const put of ["", "}", "]", '"', "\n", "#", "\\"])
        expect(() => readHistory(text.slice(0, i) + put + text.slice(i + 1))).not.toThrow();
      expect(() => readHistory(text.slice(i))).not.toThrow();
    }
  });
});

test.each([
  ["c01-ok", 58, 1],
  ["c01-bad", 38, 1],
  ["c10-ok", 337, 10],
  ["c10-bad", 405, 10],
])("the sample %s is read completely", (name, operations, clients) => {
  const history = readHistory(readFileSync(join(__dirname, "samples", `${name}.txt`), "utf8"));
  expect(history.problems).toEqual([]);
  expect(history.operations).toHaveLength(operations);
  expect(new Set(history.operations.map(({ client }) => client)).size).toBe(clients);
});
