import { shownLine } from "../../../base/text/shown";
import { depthsOf, functionsOf, isOfFunctions, type ListedLine } from "../../branches/ran-line";
import { element } from "../../element";

function row({ line, outcome, rare, text }: ListedLine, depth: number): HTMLElement {
  const code = element("td", "code", shownLine(text.trim().replaceAll("\t", " ")));
  code.style.paddingLeft = `${2 * Math.min(depth, 4) + 2}ch`;
  const test = element("td", "", `${outcome ?? ""}${rare ? "*" : ""}`);
  return element("tr", rare ? "rare" : "", element("td", "faint", String(line)), test, code);
}

function body(lines: readonly ListedLine[], before: ListedLine | undefined): HTMLElement {
  const [{ file, line, within }] = lines;
  const name = line === within.line ? undefined : within.name;
  const words = [file === before?.file ? "" : file, name === undefined ? "" : `in ${name}`].filter(Boolean);
  const made = element("tbody");
  if (words.length > 0) {
    const head = element("th", "faint", shownLine(words.join(", ")));
    head.colSpan = 3;
    made.append(element("tr", "", head));
  }
  made.append(...depthsOf(lines).map((depth, i) => row(lines[i], depth)));
  return made;
}

/** Lists the lines that ran in an event, with the outcome of each condition. */
export function listing(lines: readonly ListedLine[]): HTMLElement[] {
  if (lines.length === 0) return [];
  const legend = lines.some(({ rare }) => rare) ? " (* = a rare outcome)" : "";
  const table = element("table", "", ...functionsOf(lines).map((each, i, all) => body(each, all[i - 1]?.[0])));
  const box = element("details", "message ran");
  box.open = true;
  box.append(element("summary", "", isOfFunctions(lines) ? "These functions ran" : `These lines ran${legend}`), table);
  return [box];
}
