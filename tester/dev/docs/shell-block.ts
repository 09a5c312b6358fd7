/** A block of shell commands on a page, and the output that the page shows for it. */
export interface ShellBlock {
  /** One a line, without comments. */
  commands: string[];
  /** The text block right after it. `…` stands for any text, and on a line of its own for any lines. */
  output?: string;
  /** Why no test runs it: `<!-- not run: REASON -->` stands before the block. */
  notRun?: string;
}

const MARK = String.raw`(?:^<!-- not run: (.+?) -->\n\n)?`;

/** The blocks marked `sh` of a page. */
export function shellBlocksOf(page: string): ShellBlock[] {
  const block = new RegExp(`${MARK}^\`\`\`sh\\n([\\s\\S]*?)^\`\`\`(?:\\n\\n\`\`\`text\\n([\\s\\S]*?)^\`\`\`)?`, "gm");
  return [...page.matchAll(block)].map(([, notRun, text, output]) => ({
    commands: text
      .trimEnd()
      .split("\n")
      .map((line) => line.replace(/ +# .*/, "")),
    output,
    notRun,
  }));
}

/** First lines of other blocks that look like commands: nothing runs these, and no mark says why. */
export function commandsElsewhere(page: string): string[] {
  const block = new RegExp(`${MARK}^\`\`\`(?:text|bash|console)?\\n((?:\\$|make|npx|npm|raftlab) .*)`, "gm");
  return [...page.matchAll(block)].filter(([, notRun]) => notRun === undefined).map(([, , line]) => line);
}

/** Whether a command printed what the page shows. */
export function isShown(output: string, printed: string): boolean {
  const pattern = output
    .trimEnd()
    .replace(/[.*+?^${}()|[\]\\]/g, "\\$&")
    .replace(/^…$/gm, "[\\s\\S]*")
    .replaceAll("…", ".*");
  return new RegExp(`^${pattern}$`).test(printed.trimEnd());
}
