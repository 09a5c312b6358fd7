/** JUnit XML for CI servers, with one `testsuite` element for each lab part of each submission. */
import { escape } from "html-escaper";
import { escapeDeep } from "../../base/text/displayed";
import { applyStyle, joinShown, line, shown, shownLines, type Shown } from "../../base/text/shown";
import { pageNameOf, type Grade } from "../result";
import { itemsOf, type ScoreItem, type Status, oneLine } from "./item";
import { labTitle } from "../../report/terminal/test-lines";
import { sheetOf, sheetLines } from "../sheet";

const ELEMENT: Readonly<Record<Exclude<Status, "passed">, string>> = {
  failed: "failure",
  unjudged: "error",
  rejected: "error",
  "not-run": "skipped",
};

export function formatJunit(grades: readonly Grade[]): Shown {
  const suites = grades.flatMap((grade) => {
    const { submission } = escapeDeep({ submission: pageNameOf(grade) });
    const items = itemsOf(grade);
    return sheetOf(grade).parts.map(({ lab }, i) => {
      const own = items.filter((item) => item.lab === lab);
      return formatSuite(
        line`${submission}: ${labTitle(lab)}`,
        submission,
        own,
        i === 0 ? escapeDeep(sheetLines(grade)) : [],
      );
    });
  });
  const all = grades.flatMap((grade) => itemsOf(grade));
  const { tests, failures, errors } = counts(all);
  const open = openingTag("testsuites", { name: "raftlab", tests, failures, errors });
  const lines = [line`<?xml version="1.0" encoding="UTF-8"?>`, line`${open}>`, ...suites.flat(), line`</testsuites>`];
  return joinShown([...lines, line``], "\n");
}

function counts(items: readonly ScoreItem[]): Record<"tests" | "failures" | "errors" | "skipped", number> {
  const countOf = (name: string): number =>
    items.filter(({ status }) => status !== "passed" && ELEMENT[status] === name).length;
  return { tests: items.length, failures: countOf("failure"), errors: countOf("error"), skipped: countOf("skipped") };
}

function formatSuite(name: Shown, submission: Shown, items: readonly ScoreItem[], remarks: readonly Shown[]): Shown[] {
  const open = openingTag("testsuite", { name, ...counts(items) });
  const output =
    remarks.length === 0 ? [] : [line`    <system-out>${escapeXml(joinShown(remarks, "\n"))}</system-out>`];
  return [
    line`  ${open}>`,
    ...items.flatMap((item) => formatTestcase(submission, item)),
    ...output,
    line`  </testsuite>`,
  ];
}

function formatTestcase(submission: Shown, { lab, key, name, status, message, law }: ScoreItem): Shown[] {
  // JUnit splits class names at dots, so replace the dots in the submission's name.
  const classname = `${submission.replace(/\./g, "_")}.${lab}`;
  const open = openingTag("testcase", { classname, name: key === "lab" ? name : `${key}: ${name}` });
  if (status === "passed") return [line`    ${open}/>`];
  const attributes = { type: law ?? status, message: message.split("\n", 1)[0] };
  const tag = shown(ELEMENT[status]);
  const inside = line`${openingTag(tag, attributes)}>${escapeXml(message)}</${tag}>`;
  return [line`    ${open}>`, line`      ${inside}`, line`    </testcase>`];
}

/** Returns an opening tag without its closing bracket. */
function openingTag(name: string, attributes: Readonly<Record<string, string | number>>): Shown {
  const texts = Object.entries(attributes).map(
    ([key, value]) => line` ${shown(key)}="${escapeXml(oneLine(String(value)))}"`,
  );
  return line`<${shown(name)}${joinShown(texts, "")}`;
}

function escapeXml(text: Shown): Shown {
  return applyStyle(shownLines(text), escape);
}
