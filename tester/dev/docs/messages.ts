/** Extracts every message that the kit can print from its sources, for proofreading. */
import ts from "typescript";

const TAG = /<\/?[a-z][^<>]*>/g;
/** Matches strings that contain code or regular expressions. */
const CODE = /=>|\bconst |\\[sdwb]|\(\?/;

/** Strings with fewer words than this are names or fragments. */
const WORDS_MIN = 4;

/** Returns the distinct strings of a source that look like sentences. `…` replaces each interpolated value. */
export function extractMessages(source: string): string[] {
  const found = new Set<string>();
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node) || ts.isLiteralTypeNode(node)) return;
    const text = literalText(node);
    if (text === undefined) return ts.forEachChild(node, visit);
    const prose = text.replace(TAG, " ").replace(/\s+/g, " ").trim();
    if (isProse(prose)) found.add(prose);
    // An interpolated expression may contain a message, too.
    ts.forEachChild(node, visitInterpolations);
  };
  const visitInterpolations = (node: ts.Node): void =>
    ts.isTemplateSpan(node) ? visit(node.expression) : ts.forEachChild(node, visitInterpolations);
  visit(ts.createSourceFile("x.ts", source, ts.ScriptTarget.ES2022));
  return [...found];
}

/** Returns the text of a string literal, or of several joined by `+`. */
function literalText(node: ts.Node): string | undefined {
  if (ts.isStringLiteralLike(node)) return node.text;
  if (ts.isTemplateExpression(node))
    return node.head.text + node.templateSpans.map((span) => `…${span.literal.text}`).join("");
  if (!ts.isBinaryExpression(node) || node.operatorToken.kind !== ts.SyntaxKind.PlusToken) return undefined;
  const left = literalText(node.left);
  const right = literalText(node.right);
  return left === undefined || right === undefined ? undefined : left + right;
}

function isProse(text: string): boolean {
  const words = text.match(/(?<![\w./-])[A-Za-z][a-z']*(?![\w/=(])/g) ?? [];
  return words.length >= WORDS_MIN && !CODE.test(text);
}

/** Returns a section for each source file, with its messages in source order. */
function sectionsOf(sources: readonly (readonly [string, string])[]): string[] {
  return sources.flatMap(([file, source]) => {
    const messages = extractMessages(source);
    return messages.length === 0 ? [] : [`## ${file}\n\n${messages.map((message) => `- ${message}`).join("\n")}`];
  });
}

/** Returns the page of all messages. Those for students come first, because they have the most readers. */
export function renderMessagesPage(sources: ReadonlyMap<string, string>, forStudents: ReadonlySet<string>): string {
  const all = [...sources];
  const parts = [
    "# Messages for students",
    ...sectionsOf(all.filter(([file]) => forStudents.has(file))),
    "# Messages for instructors and maintainers",
    ...sectionsOf(all.filter(([file]) => !forStudents.has(file))),
  ];
  return `${parts.join("\n\n")}\n`;
}
