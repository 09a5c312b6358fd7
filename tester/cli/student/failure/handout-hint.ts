/** Quotes the hint of a lab's handout that concerns a failure. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot, projectRoot } from "../../../base/kit-root";
import { line, shownLine, type Shown } from "../../../base/text/shown";
import { labPart, labsAbout } from "../../../course/registry";
import type { Diagnosis } from "../../../explain/diagnosis";

/** A fact blames no rule, but the handout's hint for this key of `teaches` is worth reading. */
const RULE_NEAR_FACT: Readonly<Record<string, string | undefined>> = {
  "needless-election": "timer-reset-by-the-right-things",
  "no-candidate": "candidate-tries-again",
  "steps-down": "leader-leads-on",
  "old-timer": "timer-reset-by-the-right-things",
  votes: "majority-elects",
  "few-votes": "majority-elects",
  refusals: "next-index-backs-up",
  "unsaved-entry": "saved-before-answered",
};

/** Returns the hint for the first broken or suspected rule, or else for a fact. */
export function handoutHint({ broken, facts = [] }: Diagnosis, protocol: string): Shown | undefined {
  const rules = broken.length > 0 ? [broken[0].rule] : facts.flatMap(({ kind }) => RULE_NEAR_FACT[kind] ?? []);
  return rules.flatMap((rule) => labsAbout(protocol).flatMap((lab) => hintOn(rule, lab) ?? [])).at(0);
}

function hintOn(rule: string, lab: string): Shown | undefined {
  const number = labPart(lab).teaches[rule];
  const name = `labs/${lab}/README.md`;
  const file = [projectRoot(), kitRoot()].map((root) => join(root, name)).find((each) => existsSync(each));
  if (typeof number !== "number" || file === undefined) return undefined;
  const text = numberedHint(readFileSync(file, "utf8"), number);
  return text === undefined ? undefined : line`${shownLine(text)} (${shownLine(name)}, hint ${number})`;
}

/** Returns an item of the list under "Hints" as one line, without links. */
export function numberedHint(markdown: string, number: number): string | undefined {
  const section = markdown.split(/^## /m).find((each) => each.startsWith("Hints")) ?? "";
  const item = new RegExp(String.raw`^${number}\. (.*(?:\r?\n +\S.*)*)`, "m").exec(section)?.[1];
  return item?.replace(/\s+/g, " ").replace(/\[([^\]]+)\]\([^)]+\)/g, "$1");
}
