/** Runs every case in golden/. `GOLDEN=write` rewrites the expected texts: read them before you commit them. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { outputOf, type Definitions } from "./script.fixture";

const FOLDER = join(__dirname, "golden");
const DASHES = "\n----";

describe.each(readdirSync(FOLDER))("%s", (file) => {
  const blocks = readFileSync(join(FOLDER, file), "utf8")
    .replace(/\r/g, "")
    .trim()
    .split(/\n{2,}/);
  const definitions: Definitions = new Map();
  for (const [nth, block] of blocks.entries()) {
    const [input, expected] = block.split(DASHES);
    const lines = input.split("\n");
    const name = /^define (\S+)$/m.exec(input)?.[1];
    if (name !== undefined) {
      definitions.set(name, lines.slice(lines.indexOf(`define ${name}`) + 1));
      continue;
    }
    test(lines[0].replace(/^# /, ""), () => {
      const output = outputOf(lines, definitions);
      const isWriting = process.env.GOLDEN === "write";
      if (isWriting) {
        blocks[nth] = `${input}${DASHES}\n${output}`;
        writeFileSync(join(FOLDER, file), `${blocks.join("\n\n")}\n`);
      }
      expect(output).toBe(isWriting ? output : expected?.trim());
    });
  }
});

test.each([
  ["elect S0", "has an unknown verb"],
  ["lead S0", "needs term="],
  ["append S0->S1 term=1 pref=1/1", "has an unknown key: pref"],
  ["answer term=1", "names no call"],
  ["lead S0 term=(1|2)", "needs one choice for each subcase"],
])("a mistake in a script is an error, not a case that passes: %s", (line, error) => {
  expect(() => outputOf([line, "rules"], new Map())).toThrow(error);
});
