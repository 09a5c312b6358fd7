/** Generates two parts of the docs from the code: the table of modules, and the command reference. */
import { MODULES } from "../import-rules";

const BEGIN = "<!-- rooms: written by `make docs` -->";
const END = "<!-- end of rooms -->";

export function withModules(page: string): string {
  const rows = Object.entries(MODULES).map(([room, job]) => [`\`tester/${room}\``, job]);
  return `${page.slice(0, page.indexOf(BEGIN))}${BEGIN}\n\n${tableOf([["module", "contents"], ...rows])}\n\n${page.slice(page.indexOf(END))}`;
}

/** Formats a table with aligned columns, as the formatter would. The first row is the header. */
function tableOf([heading, ...rows]: readonly string[][]): string {
  const widths = heading.map((_, i) => Math.max(...[heading, ...rows].map((row) => row[i].length)));
  const lineOf = (row: readonly string[]): string => `| ${row.map((cell, i) => cell.padEnd(widths[i])).join(" | ")} |`;
  return [lineOf(heading), lineOf(widths.map((width) => "-".repeat(width))), ...rows.map(lineOf)].join("\n");
}

/** Returns docs/reference/commands.md. `helps` maps each command to its `--help` output. */
export function commandsPage(helps: ReadonlyMap<string, string>): string {
  const sections = [...helps].map(([name, help]) => `## ${name}\n\n\`\`\`text\n${help.trimEnd()}\n\`\`\``);
  const parts = [
    "# Commands",
    "`make docs` generates this page from the output of `--help`. Run the commands with `npx raftlab`.",
    ...sections,
  ];
  return `${parts.join("\n\n")}\n`;
}
