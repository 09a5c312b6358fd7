import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { FILE_MAX } from "../../history/read/limits";
import { checkHistory } from "./check-history";

const scratch = mkdtempSync(join(tmpdir(), "history-"));
afterAll(() => rmSync(scratch, { recursive: true }));

let aside: jest.SpyInstance;
beforeEach(() => {
  jest.spyOn(process.stdout, "write").mockReturnValue(true);
  aside = jest.spyOn(process.stderr, "write").mockReturnValue(true);
});
afterEach(() => jest.restoreAllMocks());

const file = join(scratch, "history.edn");

function verdictOf(bytes?: Uint8Array): unknown {
  if (bytes !== undefined) writeFileSync(file, bytes);
  const json = join(scratch, "verdict.json");
  checkHistory(file, { model: "auto", json });
  return JSON.parse(readFileSync(json, "utf8"));
}

/** Returns a history in which a client writes `written` and then reads `seen`. */
function history(written: string, seen: string, between = ""): string {
  const write = `0\t:invoke\t:write\t"${written}"\r\n0\t:ok\t:write\t"${written}"\r\n`;
  return `${write}${between}0\t:invoke\t:read\tnil\r\n0\t:ok\t:read\t"${seen}"\r\n`;
}

test.each<[string, (text: string) => Buffer]>([
  ["UTF-8 with a byte order mark", (text) => Buffer.from(`\uFEFF${text}`)],
  ["Windows-1252", (text) => Buffer.from(text, "latin1")],
  ["UTF-16", (text) => Buffer.from(`\uFEFF${text}`, "utf16le")],
  ["UTF-16, big end first", (text) => Buffer.from(`\uFEFF${text}`, "utf16le").swap16()],
])("a history in %s gets the same verdict as in UTF-8", (_, encoded) => {
  expect(verdictOf(encoded(history("ü", "ü")))).toMatchObject({ verdict: "linearizable", operations: 2 });
  expect(verdictOf(encoded(history("ü", "ö")))).toMatchObject({
    verdict: "not",
    violation: { stuck: [{ text: 'read → "ö"' }] },
  });
});

test("a guessed encoding is reported, and applies to all of a long file", () => {
  const bytes = Buffer.from(history("ü", "ü", `${" ".repeat(1_100_000)}\n`));
  const withStrayByte = Buffer.concat([bytes, Buffer.from(':nemesis\t:info\t:start\t"\xe9"', "latin1")]);
  expect(verdictOf(withStrayByte)).toMatchObject({ verdict: "linearizable" });
  expect(aside.mock.calls[0][0]).toBe(`${file} is not UTF-8, so it is read as Windows-1252.\n`);
});

test("a file over the size limit is rejected without being read", () => {
  writeFileSync(file, history("a", "a"));
  truncateSync(file, FILE_MAX + 1);
  expect(verdictOf()).toMatchObject({ exitCode: 2, sentences: [`${file} is too large: the limit is 256 MB.`] });
});

const events = (f: string, end: string, clients = [0]): Buffer =>
  Buffer.from(
    clients
      .flatMap((id) => ["invoke", end].map((type) => `{:process ${id} :type :${type} :f :${f} :value 1}\n`))
      .join(""),
  );

test("a history in which every operation failed is linearizable, with a note that this proves little", () => {
  expect(verdictOf(events("write", "fail"))).toMatchObject({
    verdict: "linearizable",
    exitCode: 0,
    sentences: ["Every operation failed, so the history says nothing about what the store holds."],
  });
  expect(checkHistory(file, { model: "auto", html: join(scratch, "history.html") })).toBe(0);
});

test.each([
  ["acquire", "calls acquire, but there is no model for locks"],
  ["enqueue", "calls enqueue, but there is no model for queues"],
  ["txn", "calls txn, but there is no model for transactions"],
  ["shuffle", "calls shuffle, but no model has that operation"],
])("a history of %s operations gets a single error saying that no model fits", (f, words) => {
  expect(verdictOf(events(f, "ok", [0, 1]))).toMatchObject({
    exitCode: 2,
    model: "auto",
    sentences: [expect.stringContaining(`line 1 ${words}`)],
  });
});
