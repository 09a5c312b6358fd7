import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { isGivenFile, isGivenLine } from "./given";

test("every branch in the starter is recognized as provided code or contains a todo", () => {
  const starter = join(kitRoot(), "starter");
  const names = readdirSync(starter, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".ts"));
  const texts = names.map((name) => readFileSync(join(starter, name), "utf8"));
  expect(texts.filter(isGivenFile).filter((text) => text.includes("todo("))).toEqual([]);
  const lines = texts.filter((text) => !isGivenFile(text)).flatMap((text) => text.split("\n"));
  const branches = lines.filter((line) => /^[\s}]*(if|else|for|while|switch|catch)\b/.test(line));
  expect(branches.length).toBeGreaterThan(3);
  expect(branches.filter((line) => !isGivenLine(line) && !line.includes("todo("))).toEqual([]);
});
