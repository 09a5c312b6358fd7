/** Recognizes the type errors that come from using a promise as if it were its result. */
import * as ts from "typescript";

export const MISSING_AWAIT = "uses a promise instead of its result: put await before the call, in an async function";

/** The note with which tsc suggests an `await`. It omits the note if the result may be undefined, as a reply may. */
const SUGGESTS_AWAIT = 2773;
const NO_SUCH_PROPERTY = [2339, 2551];
const NOT_ASSIGNABLE = [2322, 2345, 2559, 2739, 2740, 2741];

export function isMissingAwait(checker: ts.TypeChecker, diagnostic: ts.Diagnostic): boolean {
  const { file, start, length = 0, code, relatedInformation = [] } = diagnostic;
  if (relatedInformation.some((note) => note.code === SUGGESTS_AWAIT)) return true;
  if (file === undefined || start === undefined) return false;
  if (NO_SUCH_PROPERTY.includes(code))
    return resultHasProperty(checker, findEnclosingNode(file, start, start + length));
  return NOT_ASSIGNABLE.includes(code) && resultFits(checker, findEnclosingNode(file, start, start + length));
}

function findEnclosingNode(node: ts.Node, start: number, end: number): ts.Node {
  const inner = ts.forEachChild(node, (child) => (child.pos <= start && end <= child.end ? child : undefined));
  return inner === undefined ? node : findEnclosingNode(inner, start, end);
}

/** Whether the missing property exists on the promise's result, as in `peer.call(…).term`. */
function resultHasProperty(checker: ts.TypeChecker, name: ts.Node): boolean {
  const { parent } = name;
  if (!ts.isPropertyAccessExpression(parent) && !ts.isBindingElement(parent)) return false;
  const result = awaitedTypeOf(checker, ts.isBindingElement(parent) ? parent.parent : parent.expression);
  if (result === undefined) return false;
  if (result.flags & ts.TypeFlags.Any) return true;
  const cases = result.isUnion() ? result.types : [result];
  return cases.some((each) => checker.getApparentType(each).getProperty(name.getText()) !== undefined);
}

/** Whether the value that tsc marked would have the expected type once it is awaited. */
function resultFits(checker: ts.TypeChecker, marked: ts.Node): boolean {
  const value = assignedValue(marked);
  if (value === undefined || !ts.isExpression(value)) return false;
  const result = awaitedTypeOf(checker, value);
  const expected = checker.getContextualType(value);
  return result !== undefined && expected !== undefined && checker.isTypeAssignableTo(result, expected);
}

/** tsc marks an argument itself, but the target of an assignment. */
function assignedValue(marked: ts.Node): ts.Node | undefined {
  const { parent } = marked;
  if (ts.isVariableDeclaration(parent) || ts.isPropertyAssignment(parent)) return parent.initializer;
  return ts.isBinaryExpression(parent) ? parent.right : marked;
}

/** Returns what a promise resolves to, apart from null and undefined. Returns undefined for any other value. */
function awaitedTypeOf(checker: ts.TypeChecker, node: ts.Node): ts.Type | undefined {
  const type = checker.getTypeAtLocation(node).getNonNullableType();
  const result = type.getSymbol()?.name === "Promise" ? checker.getAwaitedType(type)?.getNonNullableType() : undefined;
  return result !== undefined && result.flags & ts.TypeFlags.Never ? undefined : result;
}
