/**
 * A block of shell commands on a page of the docs, and the output that the page shows for it. This file parses such
 * blocks, so that tests can run the commands and compare the output.
 */
export interface ShellBlock {
  /** One command per line. */
  commands: string[];
  /**
   * The text block after the commands. `…` matches any text within a line. Alone on a line, it matches any number of
   * lines.
   */
  output?: string;
  /** Why no test runs the block, from a `<!-- not run: REASON -->` comment before it. */
  notRun?: string;
}

const NOT_RUN_COMMENT = String.raw`(?:^<!-- not run: (.+?) -->\n\n)?`;

export function parseShellBlocks(page: string): ShellBlock[] {
  const block = new RegExp(
    `${NOT_RUN_COMMENT}^\`\`\`sh\\n([\\s\\S]*?)^\`\`\`(?:\\n\\n\`\`\`text\\n([\\s\\S]*?)^\`\`\`)?`,
    "gm",
  );
  return [...page.matchAll(block)].map(([, notRun, text, output]) => ({
    commands: text.trimEnd().split("\n"),
    output,
    notRun,
  }));
}

/**
 * Finds commands that no test runs, in non-shell blocks without a `not run` comment. Returns the first line of each
 * block.
 */
export function findUntestedCommands(page: string): string[] {
  const block = new RegExp(`${NOT_RUN_COMMENT}^\`\`\`(?:text|bash|console)?\\n((?:\\$|make|npx|npm|raftlab) .*)`, "gm");
  return [...page.matchAll(block)].filter(([, notRun]) => notRun === undefined).map(([, , line]) => line);
}

/** Whether a command printed what the page shows. */
export function matchesShownOutput(output: string, printed: string): boolean {
  const pattern = output
    .trimEnd()
    .replace(/[.*+?^${}()|[\]\\]/g, "\\$&")
    .replace(/^…$/gm, "[\\s\\S]*")
    .replaceAll("…", ".*");
  return new RegExp(`^${pattern}$`).test(printed.trimEnd());
}
