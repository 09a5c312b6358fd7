/** The parts of the docs that are written from the code: the table of arrows, and the reference of commands. */
import { ARROWS } from "../arrows";

const BEGIN = "<!-- arrows: written by `make docs` -->";
const END = "<!-- end of arrows -->";

/** docs/internals/architecture.md with today's arrows. */
export function withArrows(page: string): string {
  const rows = Object.entries(ARROWS).map(([room, others]) => {
    const named = others === "all" ? "everything" : others.map((other) => `\`${other}\``).join(", ");
    return [`\`${room}\``, named || "nothing"];
  });
  return `${page.slice(0, page.indexOf(BEGIN))}${BEGIN}\n\n${tableOf([["room", "may import"], ...rows])}\n\n${page.slice(page.indexOf(END))}`;
}

/** A table with its columns aligned, as the formatter wants it. The first row is the heading. */
function tableOf([heading, ...rows]: readonly string[][]): string {
  const widths = heading.map((_, i) => Math.max(...[heading, ...rows].map((row) => row[i].length)));
  const lineOf = (row: readonly string[]): string => `| ${row.map((cell, i) => cell.padEnd(widths[i])).join(" | ")} |`;
  return [lineOf(heading), lineOf(widths.map((width) => "-".repeat(width))), ...rows.map(lineOf)].join("\n");
}

/** docs/reference/commands.md. `helps`: what each command's `--help` prints. */
export function commandsPage(helps: ReadonlyMap<string, string>): string {
  const sections = [...helps].map(([name, help]) => `## ${name}\n\n\`\`\`text\n${help.trimEnd()}\n\`\`\``);
  const parts = [
    "# Commands",
    "`make docs` writes this page from what `--help` prints. `npx raftlab` runs the command.",
    ...sections,
  ];
  return `${parts.join("\n\n")}\n`;
}
