import { execFileSync } from "node:child_process";
import * as fc from "fast-check";
import { evaluateInChild } from "../../child-realm.fixture";
import { LoneServer, programOf, raftWith, worthOf } from "../../lone-server.fixture";
import { parseDate } from "./date-text";
import { draw } from "../../../../dev/draw.fixture";

test("time begins at 2020-01-01T00:00Z and is whole milliseconds", async () => {
  expect(await worthOf("[Date.now(), new Date().toISOString(), typeof Date()]")).toEqual([
    Date.UTC(2020, 0, 1),
    "2020-01-01T00:00:00.000Z",
    "string",
  ]);
});

test("Date follows virtual time, and performance.now counts from boot", async () => {
  const members = "requestVote() { return [Date.now() - Date.UTC(2020, 0, 1), performance.now()]; }";
  const server = new LoneServer(await programOf({ "raft.ts": raftWith(members) }));
  server.nowUs = 40_000;
  await server.boot();
  server.nowUs = 42_500;
  expect((await server.request("Raft.requestVote"))[0]).toEqual(["answer", 1, "[42,2.5]"]);
});

test.each([
  ["new Date(2020, 5, 1).getTime()", Date.UTC(2020, 5, 1)],
  ["new Date(99, 0).getTime()", Date.UTC(1999, 0)],
  ["new Date(0).getHours()", 0],
  ["new Date(0).getTimezoneOffset()", 0],
  ["new Date(0).toString()", "Thu Jan 01 1970 00:00:00 GMT+0000 (Coordinated Universal Time)"],
  ["new Date(0).toDateString()", "Thu Jan 01 1970"],
  ["new Date(NaN).toString()", "Invalid Date"],
  ["new Date(0).toLocaleString()", "1/1/1970, 12:00:00 AM"],
  ["new Date(0).toLocaleDateString('de-DE')", "1.1.1970"],
  ["new Date(-62198755200000).toDateString()", "Fri Jan 01 -0001"],
  ["new Date('2021-02-03T04:05:06Z').getTime()", Date.UTC(2021, 1, 3, 4, 5, 6)],
  ["new Date(new Date(5)).getTime()", 5],
  ["new (class D extends Date { twice() { return 2 * this.getTime(); } })(4).twice()", 8],
  ["new Date(0).constructor === Date && new Date() instanceof Date && Date.name", "Date"],
  ["JSON.stringify(new Date(0))", '"1970-01-01T00:00:00.000Z"'],
])("%s", async (expression, expected) => {
  const shown = await worthOf(expression);
  expect(typeof shown === "string" ? shown.replace("\u202f", " ") : shown).toEqual(expected);
});

test("a date string without a time zone is parsed as UTC, regardless of the host's zone", async () => {
  // This local time doesn't exist in New York, because daylight saving time starts.
  const local = ["2020-03-08T02:30", "Mar 8 2020 2:30", "02:30 2020-03-08", "2:30 2020 8 Mar"];
  const texts = [...local, "2020-03-08T03:30+01:00", "2020-03-07T21:30-05:00", "Mar 7 2020 21:30 EST"];
  const code = `[...${JSON.stringify(texts)}.flatMap((text) => [Date.parse(text), +new Date(text)]), new Date().getYear()]`;
  const ms = Date.UTC(2020, 2, 8, 2, 30);
  expect(await evaluateInChild(code, { TZ: "America/New_York" })).toEqual([...texts.flatMap(() => [ms, ms]), 120]);
});

test("date strings in any format are parsed as V8 parses them in UTC", async () => {
  const pieces =
    "2020|2020-03-08|-03|T02:30|:15|.5|Z| | |,|-|/|::|Mar|Sun|EST|GMT|pm|8|99|0|24:00|2:30|+0100|-05:00|(x)|(|+002020|Mar 8 2020 ";
  const texts = fc
    .array(fc.constantFrom(...pieces.split("|")), { minLength: 1, maxLength: 5 })
    .map((all) => all.join(""));
  const sample = draw(texts, { seed: 1, numRuns: 2_000 });
  const code = `${JSON.stringify(sample)}.map((text) => String(Date.parse(text)))`;
  const inUtc = execFileSync(process.execPath, ["-p", `JSON.stringify(${code})`], {
    env: { TZ: "UTC" },
    encoding: "utf8",
  });
  const expected = JSON.parse(inUtc) as string[];
  expect(expected.filter((ms) => ms !== "NaN").length).toBeGreaterThan(300);
  const parsed = (await evaluateInChild(code, { TZ: "America/New_York" })) as unknown[];
  expect(sample.filter((_, i) => parsed[i] !== expected[i])).toEqual([]);
});

test("an object that converts to a date string is also parsed as UTC", async () => {
  const objects = `[["2020-03-08T02:30"], { [Symbol.toPrimitive]: () => "2020-03-08T02:30" }, new Number(7), new Date(7)]`;
  const ms = Date.UTC(2020, 2, 8, 2, 30);
  expect(await evaluateInChild(`${objects}.map((each) => +new Date(each))`, { TZ: "Asia/Tokyo" })).toEqual([
    ms,
    ms,
    7,
    7,
  ]);
});

test("local time is UTC, whatever the host's zone", async () => {
  const code = `[
    new Date(0).getHours(), new Date(0).getMinutes(), new Date(0).getTimezoneOffset(), String(new Date(2020, 0, 1)),
    new Date(2020, 0).getTime(), new Date(0).setHours(1), new Date(0).toLocaleTimeString("en-GB"), Date(),
  ]`;
  expect(await evaluateInChild(code, { TZ: "Asia/Kathmandu" })).toEqual([
    0,
    0,
    0,
    "Wed Jan 01 2020 00:00:00 GMT+0000 (Coordinated Universal Time)",
    Date.UTC(2020, 0),
    3_600_000,
    "00:00:00",
    "Wed Jan 01 2020 00:00:00 GMT+0000 (Coordinated Universal Time)",
  ]);
});

test("the rarely used members of Date follow the standard", async () => {
  const code = `[
    [-1, 0, 99.5, 100].map((year) => new Date(new Date(0).setYear(year)).getFullYear()),
    [1000, NaN].map((ms) => new Date(ms).toTimeString().slice(0, 12)),
    new Date(NaN).toDateString(), String(new Date(NaN).getTimezoneOffset()), Date.length,
    +new Date({ [Symbol.toPrimitive]: (hint) => hint === "default" ? 1 : 2 }),
  ]`;
  expect(await worthOf(code)).toEqual([
    [-1, 1900, 1999, 100],
    ["00:00:01 GMT", "Invalid Date"],
    "Invalid Date",
    "NaN",
    7,
    1,
  ]);
});

test("no part of a date is read or written in the host's zone", async () => {
  const code = `Object.getOwnPropertyNames(Date.prototype)
    .filter((name) => /^.etUTC/.test(name) && Date.prototype[name] !== Date.prototype[name.replace("UTC", "")])`;
  expect(await worthOf(code)).toEqual([]);
});

test("each field of a date string has the same limits as in V8", () => {
  const days = "12/31/49|1/1/50|13/1/99|1/32/99|1/0/99|31 Dec 100|32 Jan 2|1 2 3 4|Feb 3 2020 (a (b) c)".split("|");
  const times = "23:59:59.999|1:60|1:02:60|24:00|24:00:01|25:00|12:30 am|12:30 pm|13:00 pm|1:02:03.4567".split("|");
  const zones = "UT|EDT|CST|MDT|PST|GMT+11|GMT-130|GMT+0545|GMT-03:59|GMT+12345".split("|");
  const texts = days.flatMap((day) => times.flatMap((time) => zones.map((zone) => `${day} ${time} ${zone}`)));
  texts.push("0000-01-01", "0099-12-31", "2020-10-29T01:02:03.045-23:59");
  texts.push(
    "+275760-09-13T00:00Z",
    "+275760-09-13T00:00:00.001Z",
    "-271821-04-20T00:00Z",
    "-271821-04-20T00:00+00:01",
  );
  expect(texts.filter((text) => !Object.is(parseDate(text), Date.parse(text)))).toEqual([]);
});
