/**
 * Generates parts of the docs for `make docs`: the table of modules, each lab part's table of lab steps (the suggested
 * order of work), and the command reference.
 */
import { anchorOf } from "../../build/handbook";
import { MODULES } from "../import-rules";
import type { LabStep } from "../../course/lab-step";

const BEGIN = "<!-- rooms: written by `make docs` -->";
const END = "<!-- end of rooms -->";

export function withModules(page: string): string {
  const rows = Object.entries(MODULES).map(([module, job]) => [`\`tester/${module}\``, job]);
  return `${page.slice(0, page.indexOf(BEGIN))}${BEGIN}\n\n${formatTable([["module", "contents"], ...rows])}\n\n${page.slice(page.indexOf(END))}`;
}

const STEPS_TABLE = /^\| step .*(?:\n\|.*)*/m;

/** Replaces the table of steps in a lab part's README. @throws Error if it has none */
export function withSteps(readme: string, steps: readonly LabStep[]): string {
  if (!STEPS_TABLE.test(readme)) throw new Error("the README has no table of steps");
  const rows = steps.map(({ title, details = "", tests }, i) => [
    String(i + 1),
    `${title[0].toUpperCase()}${title.slice(1)}. ${details}`.trim(),
    tests.map((name) => `\`${name}\``).join(", "),
  ]);
  return readme.replace(STEPS_TABLE, () => formatTable([["step", "what to do", "tests"], ...rows]));
}

/** Formats a table with aligned columns, as the formatter would. The first row is the header. */
export function formatTable([heading, ...rows]: readonly string[][]): string {
  const widths = heading.map((_, i) => Math.max(...[heading, ...rows].map((row) => row[i].length)));
  const lineOf = (row: readonly string[]): string => `| ${row.map((cell, i) => cell.padEnd(widths[i])).join(" | ")} |`;
  return [lineOf(heading), lineOf(widths.map((width) => "-".repeat(width))), ...rows.map(lineOf)].join("\n");
}

/** An option in a command's help, with the wrapped lines of its description. */
const OPTION = /^ {2}-.*(?:\n {4,}\S.*)*\n/gm;

/** What many commands' help repeats. The page says it once. */
const REPEATED = [
  /;\s+3\s+an\s+error\s+in\s+raftlab\s+or\s+the\s+machine/,
  /^Arguments:\n +token +the run's token, such as \S+\n\n/m,
  /^Without a token, .*\n+/m,
];

const unwrap = (text: string): string => text.trim().replace(/\s+/g, " ");

/** Leaves out the options that an earlier command describes in the same words, and links to that command instead. */
function commandSection(name: string, help: string, describedBy: Map<string, string>): string {
  const shared = new Map<string, string[]>();
  const own = help.replace(OPTION, (option) => {
    const text = unwrap(option);
    const earlier = describedBy.get(text);
    if (earlier === undefined) {
      describedBy.set(text, name);
      return option;
    }
    const [flag] = text.split(" ");
    if (flag !== "-h,") shared.set(earlier, [...(shared.get(earlier) ?? []), `\`${flag}\``]);
    return "";
  });
  const links = [...shared].map(
    ([earlier, flags]) => `${flags.join(", ")} as in [${earlier.replace("raftlab ", "")}](#${anchorOf(earlier)})`,
  );
  const section = `## ${name}\n\n\`\`\`text\n${own.replace(/\nOptions:\n(?! )/, "").trimEnd()}\n\`\`\``;
  return links.length === 0 ? section : `${section}\n\nIt also takes ${links.join("; ")}.`;
}

/** Returns docs/reference/commands.md. `helps` maps each command to its `--help` output. */
export function renderCommandsPage(helps: ReadonlyMap<string, string>): string {
  const [overview] = helps.values();
  const exitCodes = overview.slice(overview.indexOf("Exit codes:")).trimEnd();
  const isListedElsewhere = (summary: string, help: string): boolean =>
    [...helps.values()].some((other) => other !== help && unwrap(other).includes(unwrap(summary)));
  const withoutOverview = (help: string): string => {
    const own = REPEATED.reduce((text, repeated) => text.replace(repeated, ""), help.replace(exitCodes, ""));
    const [usage, summary, ...rest] = own.split("\n\n");
    return [usage, ...(isListedElsewhere(summary, help) ? [] : [summary]), ...rest].join("\n\n");
  };
  const describedBy = new Map<string, string>();
  const parts = [
    "# Commands",
    "`make docs` generates this page from the output of `--help`. Run the commands with `npx raftlab`, in a course, a handout or a clone.\n" +
      "The first section says what each command does. Its exit codes apply unless a command gives them another meaning.\n" +
      "A `token` names a run, such as `2a/initial-election/7`. If it is optional, the default is the last failure that you were shown.",
    ...[...helps].map(([name, help]) =>
      commandSection(name, help === overview ? help : withoutOverview(help), describedBy),
    ),
  ];
  return `${parts.join("\n\n")}\n`;
}
