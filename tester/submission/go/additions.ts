/** Extracts what a student added to one of the Go course's tester files, such as a logger in config.go, and drops the rest. */
import { courseNamesIn, isCourseName } from "./course-names";
import { declarationsIn, statementsIn } from "./declarations";
import { aliasOf, importsOf, packageOf, tokensOf, type Token } from "./tokens";

/** Returns the tokens that may be package-level names. One after a dot is a field, a method or a name in another package. */
function namesUsedIn(tokens: readonly Token[]): string[] {
  return tokens.filter((_, i) => tokens[i - 1]?.text !== ".").map(({ text }) => text);
}

/** Returns the declarations that the package's other files need, directly or indirectly. */
function neededOf(tokens: readonly Token[], others: readonly string[]): Token[][] {
  const pkg = packageOf(tokens);
  const tester = ["testing", ...courseNamesIn(pkg).missing];
  const theirs = others.map(tokensOf);
  const declared = new Set(theirs.flatMap(declarationsIn).map(({ name }) => name));
  const isAdded = (name: string): boolean => !isCourseName(pkg, name) && !declared.has(name) && name !== "_";
  const candidates = statementsIn(tokens)
    .map((statement) => ({ statement, names: declarationsIn(statement).map(({ name }) => name) }))
    .filter(
      ({ statement, names }) => names.every(isAdded) && !namesUsedIn(statement).some((name) => tester.includes(name)),
    );
  const needed = new Set<Token[]>();
  // The loop also visits the names that it adds. A method is needed whenever its type is.
  const used = new Set(theirs.flatMap(namesUsedIn));
  for (const word of used) {
    for (const { statement } of candidates.filter(({ names }) => names.some((name) => name.split(".")[0] === word))) {
      needed.add(statement);
      for (const name of namesUsedIn(statement)) used.add(name);
    }
  }
  return candidates.map(({ statement }) => statement).filter((statement) => needed.has(statement));
}

/**
 * Returns a file with only the student's declarations, at their original line numbers, or undefined if the package needs none.
 * @param others the sources of the package's other files
 */
export function additionsIn(source: string, others: readonly string[]): string | undefined {
  const tokens = tokensOf(source);
  const needed = neededOf(tokens, others);
  if (needed.length === 0) return undefined;
  const qualifiers = new Set(needed.flat().flatMap(({ text }, i, all) => (all[i + 1]?.text === "." ? [text] : [])));
  const imports = importsOf(tokens).filter((path) => qualifiers.has(aliasOf(tokens, path)));
  let text = `package ${packageOf(tokens)};${imports.map((path) => `import ${aliasOf(tokens, path)} ${path.text};`).join("")}`;
  let line = 1;
  for (const statement of needed) {
    const [first, last] = [statement[0], statement.at(-1)!];
    const code = source.slice(first.at, last.at + last.text.length);
    text += `${"\n".repeat(first.line - line)}${code}`;
    line = first.line + code.split("\n").length - 1;
  }
  return `${text}\n`;
}
