import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { loopback, networkNamed } from "./networks";

const folder = mkdtempSync(join(tmpdir(), "networks-"));
afterAll(() => rmSync(folder, { recursive: true }));

function writeNetwork(text: string | Buffer): string {
  const file = join(folder, "net.json");
  writeFileSync(file, text);
  return file;
}

test("a network file sets defaults for all links and overrides for individual ones", () => {
  const text = '{"delayMs": [20, 60], "losePercent": 1.5, "links": {"S0 S1": {"delayMs": [200, 250]}}}';
  const { minUs, maxUs, losePpm, links } = networkNamed(writeNetwork(text));
  expect({ minUs, maxUs, losePpm }).toEqual({ minUs: 20_000, maxUs: 60_000, losePpm: 15_000 });
  expect(links!["0>1"]).toMatchObject({ minUs: 200_000, maxUs: 250_000, losePpm: 15_000 });
  expect(networkNamed("reliable")).toBe(loopback);
});

test.each([
  ["{", "isn't valid JSON"],
  ['{"losePercent": 101}', "doesn't describe a network: losePercent: "],
  ['{"loss": 1}', "loss"],
  ['{"links": {"S0": {}}}', 'write each link in the form "S0 S1"'],
])("%s is rejected with an error message", (text, sentence) => {
  expect(() => networkNamed(writeNetwork(text))).toThrow(sentence);
});

test.each(["utf8", "utf16le"] as const)("a file in %s with a byte order mark is read like any other", (encoding) => {
  const bytes = Buffer.from('\uFEFF{\r\n  "losePercent": 2\r\n}\r\n', encoding);
  expect(networkNamed(writeNetwork(bytes)).losePpm).toBe(20_000);
});

test("a file larger than 1 MB is rejected", () => {
  expect(() => networkNamed(writeNetwork("{}".padEnd(2 ** 20 + 1)))).toThrow("is too large: the limit is 1 MB.");
});
