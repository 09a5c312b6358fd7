/** Formats a study's summary and lists. */
import { CLASSES, type ReportedFailure } from "./score";
import { FATES, type Entry } from "./study";

/** Returns the headings under which an entry is listed, or undefined to omit the entry. */
type List = (entry: Entry) => string | string[] | undefined;

function ofClass(name: ReportedFailure["class"], heading: (said: ReportedFailure) => string | undefined): List {
  return ({ said }) => (said?.class === name ? heading(said) : undefined);
}

function ofFates(...fates: Entry["fate"][]): List {
  return ({ fate }) => (fates.includes(fate) ? fate : undefined);
}

export const LISTS = {
  failed: ({ said, token }) => said?.class ?? token?.split("/")[0],
  certain: ofClass("certain", ({ rule }) => rule),
  missed: ({ said, isShown }) => (said?.class === "certain" && !isShown ? said.rule : undefined),
  "own-line": ofClass("own-line", ({ law }) => law),
  facts: ({ said }) => [...new Set(said?.facts.map(({ kind }) => kind))],
  hints: ({ said }) => (said?.class === "certain" ? undefined : said?.rule),
  often: ({ said }) => (said?.often ? said.law : undefined),
  nothing: ofClass("nothing", ({ law }) => law),
  survivors: ofFates("survived", "capped"),
  skipped: ofFates("unreached", "ill-typed", "error"),
} as const satisfies Record<string, List>;

export type ListName = keyof typeof LISTS;

function share(part: number, whole: number): string {
  return `${part} of ${whole}${whole === 0 ? "" : ` (${Math.round((100 * part) / whole)} %)`}`;
}

/** @param total the total number of mutants, including untried ones */
export function summaryText(entries: readonly Entry[], total: number): string {
  const count = (isMeant: (entry: Entry) => unknown): number => entries.filter(isMeant).length;
  const inClass = (name: ReportedFailure["class"]): number => count(({ said }) => said?.class === name);
  const fates = FATES.map((name) => `${count(({ fate }) => fate === name)} ${name}`);
  const failed = count(({ said }) => said);
  const shown = count(({ said, isShown }) => said?.class === "certain" && isShown);
  const counts = fates.filter((text) => !text.startsWith("0 ")).join(", ") || "none";
  const tried = `Tried ${entries.length} of ${total} mutants:\n  ${counts}`;
  if (failed === 0) return tried;
  return [
    tried,
    "Failures by their best diagnosis:",
    ...CLASSES.map((name) => `  ${name.padEnd(10)}${share(inClass(name), failed)}`),
    `Certain findings whose lines contain the mutation: ${share(shown, inClass("certain"))}`,
  ].join("\n");
}

export function saidLines({ token, law, what, class: best, rule, sentence, facts, often }: ReportedFailure): string[] {
  return [
    `${token} ${law}: ${what}`,
    ...(rule === undefined ? [] : [`${best === "certain" ? "Certain" : "Guessed"} ${rule}: ${sentence}`]),
    ...facts.map(({ kind, text }) => `Fact ${kind}: ${text}`),
    ...(often === "" ? [] : [often]),
  ];
}

function entryText({ id, within, before, after, said, isShown, problem, token, runs }: Entry): string {
  const places = [...new Set(said?.lines.map(({ file, line }) => `${file}:${line}`))];
  const lines = [
    `- ${before}`,
    ...(after === ";" ? [] : [`+ ${after}`]),
    ...(said === undefined ? [problem ?? token ?? `${runs ?? 0} runs pass`] : saidLines(said)),
    ...(places.length > 0 ? [`The lines shown ${isShown ? "contain" : "MISS"} the mutation: ${places.join(" ")}`] : []),
  ];
  return [`${id} in ${within}`, ...lines.map((text) => `  ${text.replace(/\s*\n\s*/g, " ")}`)].join("\n");
}

/** Lists entries under their headings. The largest group comes first, and each group is sorted by file and line. */
export function listText(entries: readonly Entry[], name: ListName): string {
  const groups = new Map<string, Entry[]>();
  for (const entry of [...entries].sort((a, b) => a.file.localeCompare(b.file) || a.line - b.line)) {
    for (const heading of [LISTS[name](entry) ?? []].flat())
      groups.set(heading, [...(groups.get(heading) ?? []), entry]);
  }
  const sorted = [...groups].sort(([, a], [, b]) => b.length - a.length);
  return sorted
    .flatMap(([heading, own]) => [`## ${name}: ${heading} (${own.length})`, ...own.map(entryText)])
    .join("\n\n");
}
