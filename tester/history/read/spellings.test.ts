/** The same history, as different tools and editors write it. */
import { readHistory } from "./history";

/** Returns a summary of a history's operations, or its errors. */
function read(lines: readonly string[], end = "\n"): string[] {
  const { model, operations, problems } = readHistory(lines.join(end));
  if (problems.length > 0) return problems.map(({ line, text }) => `${line} ${text}`);
  return operations.map(({ input, output }) => `${model.partOf(input)}: ${model.tell(input, output)}`);
}

const EVENTS = [
  { process: 0, type: "invoke", f: "write", value: [7, 4] },
  { process: 0, type: "ok", f: "write", value: [7, 4] },
  { process: "nemesis", type: "info", f: "start", value: null },
  { process: 1, type: "invoke", f: "read", value: [7, null] },
  { process: 1, type: "ok", f: "read", value: [7, 5] },
];
const CLEAN = ["7: write(4)", "7: read → 5"];

const JSONL = EVENTS.map((event) => JSON.stringify(event));
const COLUMNS = EVENTS.map(({ process, type, f, value }) =>
  [process === "nemesis" ? ":nemesis" : process, `:${type}`, `:${f}`, value ? `[7 ${value[1] ?? "nil"}]` : "nil"].join(
    "\t",
  ),
);
const EDN = COLUMNS.map((line) => line.replace(/(.*)\t(.*)\t(.*)\t(.*)/, "{:process $1, :type $2, :f $3, :value $4}"));
const makeLogLines = (logger: string): string[] =>
  COLUMNS.map((line) => `INFO [2026-03-04 05:06:07,089] jepsen worker 1 - ${logger} ${line}`);
const LOG = makeLogLines("jepsen.util");

test.each<[string, string[]]>([
  ["JSON, an event on each line", JSONL],
  ["JSON, one array in one line", [JSON.stringify(EVENTS)]],
  ["JSON, an array with an event on each line", ["[", JSONL.join(",\n"), "]"]],
  ["JSON, indented", [JSON.stringify(EVENTS, null, 2)]],
  ["JSON, indented without an array", EVENTS.map((event) => JSON.stringify(event, null, "\t"))],
  ["JSON with capitals", JSONL.map((line) => line.replace(/"[a-z]/g, (first) => first.toUpperCase()))],
  ["JSON with keywords in texts", JSONL.map((line) => line.replace(/"(?=[a-z])/g, '":'))],
  ["JSON with an error that has a type", JSONL.map((line) => line.replace("}", ',"error":\n{"type":"a\\/b"}\n}'))],
  ["EDN in capitals", EDN.map((line) => line.replace(/:\w+/g, (word) => word.toUpperCase()))],
  ["EDN with a name for each client", EDN.map((line) => line.replace(":process 1", ":process :reader"))],
  ["EDN of two files with byte order marks", EDN.map((line, i) => (i % 3 === 0 ? `\uFEFF${line}` : line))],
  ["the log of jepsen.print", makeLogLines("jepsen.print")],
  ["the log of another logger", makeLogLines("my.test:")],
  ["a log of two loggers", [...LOG.slice(0, 3), ...makeLogLines("my.test").slice(3)]],
  ["a log that begins with another logger", [...makeLogLines("my.test").slice(0, 2), ...LOG.slice(2)]],
  ["a log that ends in bare columns", [...LOG.slice(0, 3), ...COLUMNS.slice(3)]],
  ["a log with a stack trace", [...LOG, "\tat jepsen.util$real_pmap.invoke(util.clj:65)"]],
  ["a log with the analysis", [...LOG, "INFO jepsen.core {:valid? false,", " :op {:process 1 :type :ok :f :read}}"]],
  ["a log with an error behind spaces", [...LOG, "2 :invoke :read [7 nil]", "2 :fail :read [7 nil] :not-found"]],
  ["columns below a title", ["process\ttype\tf\tvalue", ...COLUMNS]],
  ["columns in capitals", COLUMNS.map((line) => line.replace(/:\w+/g, (word) => word.toUpperCase()))],
])("%s", (_, lines) => expect(read(lines)).toEqual(CLEAN));

test.each(["\r\n", "\r", "\r\r\n", "\n\n", "\n \t\n"])("lines that end in %j", (end) => {
  for (const lines of [["; a comment", ...EDN], JSONL, LOG, COLUMNS])
    expect(read(["", ...lines, ""], end)).toEqual(CLEAN);
});

test("the key field is recognized when it is capitalized", () => {
  expect(read([`{:process 0, :type :invoke, :f :write, :Key 7, :value 4}`])).toEqual(["7: write(4)"]);
});

test("JSON's long integers keep all digits", () => {
  const events = ["invoke", "ok"].map((type) => `{"process":0,"type":"${type}","f":"read","value":9007199254740993}`);
  expect(read(events)).toEqual([": read → 9007199254740993"]);
});

test.each<[string, string[], RegExp]>([
  ["JSON that is cut off", ["[", JSONL.join(",\n")], /^1 opens a vector of events that is never closed$/],
  ["JSON with Python's None", [JSONL[3].replace("null", "None")], /^1 isn't a complete JSON object: /],
  ["JSON of something else", ['{"history": []}'], /^1 has no "process" number$/],
  ["an indented trace", ["{", '  "n": 0, "atUs": 0, "kind": "run"', "}"], /^1 starts a trace event, but/],
  ["a trace's kind in capitals", ['{"n":1,"atUs":1,"kind":"OK","operation":1}'], /^1 isn't a trace event/],
  ["a log's line with commas", [...LOG, "my.test 2,:invoke,:read,nil"], /^6 doesn't have the columns client/],
  ["a log whose end is UTF-16", [...LOG, [...LOG[0]].join("\0")], /^6 contains NUL bytes/],
  [
    "values that were lost before",
    ['0\t:invoke\t:write\t"\uFFFD"'],
    /^1 has a key or value with the character U\+FFFD/,
  ],
])("%s is rejected with a reason", (_, lines, cause) => expect(read(lines)).toEqual([expect.stringMatching(cause)]));
