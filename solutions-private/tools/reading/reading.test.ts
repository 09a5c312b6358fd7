import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { allMutants } from "../../programs/bank";
import { FAILURES, PAGE, PICTURED, pictureFile, WINDOW } from "./failures";

const BYTES_MAX = 250_000;
const text = readFileSync(join(kitRoot(), PAGE), "utf8");
const fileOf = (picture: string) => join(kitRoot(), dirname(PAGE), picture);

test("no message describes an event twice in the same words", () => {
  for (const [, message] of text.matchAll(/^```text\n([^]*?)^```/gm)) {
    const events = message.replace(/\n {8,}/g, " ").match(/(?<=^ +\d+\. +)[\d.]+ s {2}.*/gm) ?? [];
    expect(events).toEqual([...new Set(events)]);
  }
});

test("the failures have distinct programs, planted rules and names, and come from different lab parts", () => {
  const planted = FAILURES.map(({ mutant }) => allMutants.find(({ name }) => name === mutant)!.rule);
  for (const all of [FAILURES.map(({ mutant }) => mutant), FAILURES.map(({ name }) => name), planted]) {
    expect(new Set(all).size).toBe(FAILURES.length);
  }
  expect([...new Set(FAILURES.map(({ token }) => token.slice(0, 2)))]).toEqual(["2a", "2b", "2c", "3a"]);
});

test.each(PICTURED)("$name has its picture, of the right size", (failure) => {
  const file = fileOf(pictureFile(failure));
  expect(existsSync(file)).toBe(true);
  const png = readFileSync(file);
  expect({ width: png.readUInt32BE(16), height: png.readUInt32BE(20) }).toEqual(WINDOW);
  expect(statSync(file).size).toBeLessThanOrEqual(BYTES_MAX);
  expect(text).toContain(`](${pictureFile(failure)})`);
});

test("there are no unused pictures", () => {
  const folder = dirname(fileOf(pictureFile(FAILURES[0])));
  expect(readdirSync(folder).sort()).toEqual(PICTURED.map(({ name }) => `${name}.png`).sort());
});

/** The minimum length for a line of a mutant's change to count as identifying the mutant. */
const TELLING = 20;

test("the page contains no mutant's name, description or code", () => {
  for (const { name, sin } of allMutants) {
    expect(text).not.toContain(name);
    expect(text).not.toContain(sin);
  }
  const sources = ["raft.ts", "server.ts", "client.ts"].map((file) =>
    readFileSync(join(kitRoot(), "solutions-private", "reference", file), "utf8"),
  );
  const lines = sources.flatMap((source) => source.split("\n").map((line) => line.trim()));
  const found = lines.filter((line) => line.length >= TELLING && text.includes(line));
  expect(found).toEqual([]);
});
