/** Extracts the messages from a source, so that a test can check their words. */
import ts from "typescript";

const TAG = /<\/?[a-z][^<>]*>/g;
/** Matches strings that contain code or regular expressions. */
const CODE = /=>|\bconst |\\[sdwb]|\(\?/;

/** Strings with fewer words than this are names or fragments. */
const WORDS_MIN = 4;

/** Returns the strings of a source that look like sentences. `…` replaces each interpolated value. */
export function extractMessages(source: string): string[] {
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node) || ts.isLiteralTypeNode(node)) return;
    const text = literalText(node);
    if (text === undefined) return ts.forEachChild(node, visit);
    const prose = text.replace(TAG, " ").replace(/\s+/g, " ").trim();
    if (isProse(prose)) found.push(prose);
    // An interpolated expression may contain a message, too.
    ts.forEachChild(node, visitInterpolations);
  };
  const visitInterpolations = (node: ts.Node): void =>
    ts.isTemplateSpan(node) ? visit(node.expression) : ts.forEachChild(node, visitInterpolations);
  visit(ts.createSourceFile("x.ts", source, ts.ScriptTarget.ES2022));
  return found;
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
