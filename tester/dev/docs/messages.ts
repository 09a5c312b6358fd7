/** Every sentence that the kit can print, taken from its sources, so that a person can read them all through. */
import ts from "typescript";

/** Of a page its words are read, not its markup. */
const TAG = /<\/?[a-z][^<>]*>/g;
/** Programs and patterns that stand in texts. */
const CODE = /=>|\bconst |\\[sdwb]|\(\?/;

/** Shorter texts are names and pieces of others. */
const WORDS_LEAST = 4;

/** The texts of a source that read like sentences, each once. `…` stands for what is filled in. */
export function messagesIn(source: string): string[] {
  const found = new Set<string>();
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node) || ts.isLiteralTypeNode(node)) return;
    const text = textOf(node);
    if (text === undefined) return ts.forEachChild(node, visit);
    const prose = text.replace(TAG, " ").replace(/\s+/g, " ").trim();
    if (isProse(prose)) found.add(prose);
    // What is filled in may be a sentence, too.
    ts.forEachChild(node, visitFilled);
  };
  const visitFilled = (node: ts.Node): void =>
    ts.isTemplateSpan(node) ? visit(node.expression) : ts.forEachChild(node, visitFilled);
  visit(ts.createSourceFile("x.ts", source, ts.ScriptTarget.ES2022));
  return [...found];
}

/** What a literal says, or several that are joined by `+`. */
function textOf(node: ts.Node): string | undefined {
  if (ts.isStringLiteralLike(node)) return node.text;
  if (ts.isTemplateExpression(node))
    return node.head.text + node.templateSpans.map((span) => `…${span.literal.text}`).join("");
  if (!ts.isBinaryExpression(node) || node.operatorToken.kind !== ts.SyntaxKind.PlusToken) return undefined;
  const [left, right] = [textOf(node.left), textOf(node.right)];
  return left === undefined || right === undefined ? undefined : left + right;
}

function isProse(text: string): boolean {
  const words = text.match(/(?<![\w./-])[A-Za-z][a-z']*(?![\w/=(])/g) ?? [];
  return words.length >= WORDS_LEAST && !CODE.test(text);
}

/** A heading for each source, and its messages in their order. */
function sectionsOf(sources: readonly (readonly [string, string])[]): string[] {
  return sources.flatMap(([file, source]) => {
    const messages = messagesIn(source);
    return messages.length === 0 ? [] : [`## ${file}\n\n${messages.map((message) => `- ${message}`).join("\n")}`];
  });
}

/** The page: first the sources that students have, as most people read those, at the worst hours. */
export function messagesPage(sources: ReadonlyMap<string, string>, forStudents: ReadonlySet<string>): string {
  const all = [...sources];
  const parts = [
    "# Messages for students",
    ...sectionsOf(all.filter(([file]) => forStudents.has(file))),
    "# Messages for instructors and maintainers",
    ...sectionsOf(all.filter(([file]) => !forStudents.has(file))),
  ];
  return `${parts.join("\n\n")}\n`;
}
