import { readFileSync } from "node:fs";
import { join } from "node:path";
import { BUDGET } from "../../laws/linearizability/budget";
import { HistoryReader, readHistory } from "./history";
import { DEPTH_MAX, FILE_MAX, LINE_MAX, OPERATIONS_MAX, PROBLEMS_MAX, VALUES_MAX } from "./limits";

const problems = (text: string) => readHistory(text).problems.map(({ line, text }) => `${line} ${text}`);
const DEEP = `nests values deeper than the limit of ${DEPTH_MAX} levels`;

const nest = (levels: number) => "[".repeat(levels) + "]".repeat(levels);
const TRACE = `{"n":1,"atUs":1,"kind":"invoke","server":3,"operation":1,"op":"put","key":"k","value":`;

describe("deeply nested values produce a single error message", () => {
  test.each([
    ["a value", (levels: number) => `{:process 0, :type :invoke, :f :write, :value ${nest(levels)}}`],
    [
      "a field that matters to nobody",
      (levels: number) => `{:process 0, :type :invoke, :f :read, :error ${nest(levels)}}`,
    ],
    ["maps", (levels: number) => "{:a ".repeat(levels) + "1" + "}".repeat(levels)],
    ["tags", (levels: number) => `${"#a ".repeat(levels)}{:a 1}`],
    ["nothing else", nest],
    ["never ended", (levels: number) => "[{".repeat(levels)],
    ["a log line", (levels: number) => `INFO  jepsen.util - 0\t:invoke\t:write\t${nest(levels)}`],
    ["a trace", (levels: number) => `${TRACE}${nest(levels)}}`],
  ])("%s", (_, text) => {
    for (const levels of [5_000, 1_000_000]) expect(problems(text(levels))).toEqual([`1 ${DEEP}`]);
  });

  test("when they span many lines", () => {
    expect(problems("[\n".repeat(5_000))).toEqual(["2 isn't a complete EDN map: ["]);
    expect(problems("{:a\n".repeat(5_000))).toEqual(["1 isn't a complete EDN map: {:a"]);
  });

  test("except in the server messages of a trace", () => {
    const said = `{"n":1,"atUs":1,"kind":"send","args":${nest(5_000)}}`;
    expect(problems([said, `${TRACE}"x"}`].join("\n"))).toEqual([]);
  });
});

test("an overlong line is rejected with one error message, without being buffered in full", () => {
  const sentence = `1 exceeds the limit of ${LINE_MAX.toLocaleString("en-US")} characters: write one event per line`;
  for (const begin of ['{:process 0, :value "', "0\t:invoke\t:read\t", '{"n":1,"x":"', "<html>"]) {
    const reader = new HistoryReader();
    reader.feed(begin);
    const piece = "a".repeat(1024 * 1024);
    let fed = 0;
    for (; !reader.shouldStop; fed += piece.length) reader.feed(piece);
    expect(fed).toBeLessThanOrEqual(LINE_MAX + piece.length);
    expect(reader.end().problems.map(({ line, text }) => `${line} ${text}`)).toEqual([sentence]);
  }
});

test("one line may contain many events", () => {
  const events = Array.from({ length: 20_000 }, (_, i) => `{:process ${i}, :type :invoke, :f :read, :value nil}`);
  expect(readHistory(`[${events.join(" ")}]`).operations).toHaveLength(20_000);
});

test("the number of reported errors is capped", () => {
  const line = `{:process 0, :type :maybe, :f :get}`;
  expect(problems(`${line}\n`.repeat(PROBLEMS_MAX + 500))).toHaveLength(PROBLEMS_MAX);
});

test("a log line that repeats its prefix a million times doesn't hang the reader", () => {
  expect(problems("jepsen.util.".repeat(1_000_000))[0]).toMatch(
    /^1 doesn't have the columns client, :type, :f and value: jepsen/,
  );
});

test("input chunks may be split at any position", () => {
  const text = `{:process 0, :type :invoke, :f :write, :value "é😀"}\r\n{:process 0, :type :ok, :f :write, :value "é😀"}\r\n`;
  for (let size = 1; size < text.length; size++) {
    const reader = new HistoryReader();
    for (let at = 0; at < text.length; at += size) reader.feed(text.slice(at, at + size));
    const { operations, problems, model } = reader.end();
    expect(problems).toEqual([]);
    expect(operations.map(({ input, output }) => model.tell(input, output))).toEqual([`write("é😀")`]);
  }
});

test("docs/reference/check-history.md lists the actual limits", () => {
  const page = readFileSync(join(__dirname, "..", "..", "..", "docs", "reference", "check-history.md"), "utf8");
  const limits = [FILE_MAX, LINE_MAX, OPERATIONS_MAX, VALUES_MAX, DEPTH_MAX, PROBLEMS_MAX];
  for (const limit of limits) expect(page).toMatch(new RegExp(`\\| ${limit.toLocaleString("en-US")} +\\|`));
  expect(page).toContain(`${BUDGET.steps.toLocaleString("en-US")} by default`);
  expect(page).toContain(`at most ${BUDGET.memoryBytes / 1024 / 1024} MiB`);
});
