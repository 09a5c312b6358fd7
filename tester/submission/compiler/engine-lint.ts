/** Warns about code whose behavior JavaScript leaves to the engine, because its runs may differ between engines. */
import * as ts from "typescript";
import type { Problem } from "./problem";

const LOCALE_DEPENDENT = /^(localeCompare|toLocale\w+)$/;
/** ECMAScript calls the results of these functions "implementation-approximated" (§21.3.2). */
const APPROXIMATED = /^Math\.(a?(sin|cos|tan)h?|atan2|exp|expm1|log(1p|2|10)?|cbrt|hypot|pow)$/;
const SORTS = /^(sort|toSorted)$/;

/** Returns the warnings for one file. They never change a verdict. */
export function engineLint(file: string, text: string): Problem[] {
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  const found: Problem[] = [];
  const visit = (node: ts.Node): void => {
    const why = ts.isCallExpression(node) ? findCallProblem(node) : findPowerProblem(node);
    if (why !== undefined) {
      const { line, character } = source.getLineAndCharacterOfPosition(node.getStart());
      found.push({
        file,
        line: line + 1,
        column: character + 1,
        text: `warning: ${why}, so runs may differ between JavaScript engines`,
      });
    }
    ts.forEachChild(node, visit);
  };
  visit(source);
  return found;
}

function findCallProblem({ expression: called, arguments: [first] }: ts.CallExpression): string | undefined {
  if (!ts.isPropertyAccessExpression(called)) return undefined;
  const name = called.name.text;
  const whole = called.getText();
  if (LOCALE_DEPENDENT.test(name)) return `${name} depends on locale data`;
  if (first === undefined) return undefined;
  if (APPROXIMATED.test(whole)) return name === "pow" && isWholeNumber(first) ? undefined : `${whole} isn't exact`;
  return SORTS.test(name) && isInconsistent(first) ? "this comparison function is inconsistent" : undefined;
}

function findPowerProblem(node: ts.Node): string | undefined {
  const isPower = ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.AsteriskAsteriskToken;
  return isPower && !isWholeNumber(node.left) ? "** isn't exact" : undefined;
}

/** A whole-number base gets no warning, because the usual backoff, `2 ** tries`, is the same in all engines. */
function isWholeNumber(node: ts.Node): boolean {
  return ts.isNumericLiteral(node) && Number.isInteger(Number(node.text));
}

/** Whether a comparison function is random or never returns 0, as in `a > b ? 1 : -1`. */
function isInconsistent(compare: ts.Node): boolean {
  if (compare.getText().includes("Math.random")) return true;
  if (!ts.isArrowFunction(compare)) return false;
  const body = ts.isParenthesizedExpression(compare.body) ? compare.body.expression : compare.body;
  return (
    ts.isConditionalExpression(body) && [body.whenTrue, body.whenFalse].every((each) => /^-?\d+$/.test(each.getText()))
  );
}
