/** Quotes the hint of a lab's README that concerns a failure. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot, projectRoot } from "../base/kit-root";
import { line, shownLine, type Shown } from "../base/text/shown";
import { labPart, labsAbout } from "../course/registry";

/** Returns the hint that a lab's README has for a rule. */
export function findReadmeHint(rule: string, protocol: string): Shown | undefined {
  return labsAbout(protocol)
    .flatMap((lab) => findHintInLab(rule, lab) ?? [])
    .at(0);
}

function findHintInLab(rule: string, lab: string): Shown | undefined {
  const number = labPart(lab).teaches[rule];
  const name = `labs/${lab}/README.md`;
  const file = [projectRoot(), kitRoot()].map((root) => join(root, name)).find((each) => existsSync(each));
  if (typeof number !== "number" || file === undefined) return undefined;
  const text = extractNumberedHint(readFileSync(file, "utf8"), number);
  return text === undefined ? undefined : line`${shownLine(text)} (${shownLine(name)}, hint ${number})`;
}

/** Returns an item of the list under "Hints" as one line, without links. */
export function extractNumberedHint(markdown: string, number: number): string | undefined {
  const section = markdown.split(/^## /m).find((each) => each.startsWith("Hints")) ?? "";
  const item = new RegExp(String.raw`^${number}\. (.*(?:\r?\n +\S.*)*)`, "m").exec(section)?.[1];
  return item?.replace(/\s+/g, " ").replace(/\[([^\]]+)\]\([^)]+\)/g, "$1");
}
