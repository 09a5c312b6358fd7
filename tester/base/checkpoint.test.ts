import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Checkpoint } from "./checkpoint";

const folder = mkdtempSync(join(tmpdir(), "checkpoint-"));
afterAll(() => rmSync(folder, { recursive: true }));

test("a checkpoint is read only by the kit version that wrote it", () => {
  const file = join(folder, "deeper", "state.json");
  expect(new Checkpoint(file, "k1").read()).toBeUndefined();
  new Checkpoint(file, "k1").write({ done: 7 });
  expect(new Checkpoint(file, "k1").read()).toEqual({ done: 7 });
  expect(new Checkpoint(file, "k2").read()).toBeUndefined();
});

test.each(["", '{"kit":"k1","do', "null", "5", "[]"])("the work starts over after a damaged file: %s", (text) => {
  const file = join(folder, "damaged.json");
  writeFileSync(file, text);
  expect(new Checkpoint(file, "k1").read()).toBeUndefined();
});
