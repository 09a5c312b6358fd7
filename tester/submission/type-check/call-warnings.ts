/** Finds calls that compile, but hardly ever do what their author means. */
import * as ts from "typescript";
import type { CodeWarning } from "./promise-warnings";
import { OWN_FOLDER } from "./type-host";
import { describeUnknownRpc } from "./reword-errors";

/** Returns the warnings for one file. The program must have no type errors. */
export function findCallWarnings(checker: ts.TypeChecker, source: ts.SourceFile): CodeWarning[] {
  const found: CodeWarning[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isCallExpression(node))
      found.push(
        ...findUnboundMethods(checker, node),
        ...findTextualSort(checker, node),
        ...findUnknownRpc(checker, node),
      );
    ts.forEachChild(node, visit);
  };
  visit(source);
  return found;
}

function usesThis(node: ts.Node): boolean {
  return node.kind === ts.SyntaxKind.ThisKeyword || ts.forEachChild(node, usesThis) === true;
}

/** Returns the declaration of the called function, unless it is the submission's own. */
function builtInCallee(checker: ts.TypeChecker, call: ts.CallExpression): ts.Declaration | undefined {
  const declaration = checker.getResolvedSignature(call)?.declaration;
  return declaration?.getSourceFile().fileName.startsWith(OWN_FOLDER) ? undefined : declaration;
}

/** Whether an argument is a built-in function's callback. That of `push`, for example, is only stored. */
function isCallback(checker: ts.TypeChecker, call: ts.CallExpression, argument: ts.Expression): boolean {
  const callee = builtInCallee(checker, call);
  const parameter = ts.isFunctionLike(callee) ? callee.parameters.at(call.arguments.indexOf(argument)) : undefined;
  return (
    parameter !== undefined && checker.getTypeAtLocation(parameter).getNonNullableType().getCallSignatures().length > 0
  );
}

/** Whether the called function also gets the method's object, as in `forEach(log.add, log)`. */
function receivesOwner(
  { expression, arguments: given }: ts.CallExpression,
  method: ts.PropertyAccessExpression,
): boolean {
  const objects = ts.isPropertyAccessExpression(expression) ? [expression.expression, ...given] : given;
  return objects.some((each) => each.getText() === method.expression.getText());
}

/** Finds `setTimeout(this.tick, 10)`. A function of the submission, or one that gets `this`, may bind the method. */
function findUnboundMethods(checker: ts.TypeChecker, call: ts.CallExpression): CodeWarning[] {
  return call.arguments
    .filter(ts.isPropertyAccessExpression)
    .filter(
      (argument) =>
        needsThis(checker, argument) && isCallback(checker, call, argument) && !receivesOwner(call, argument),
    )
    .map((at) => ({
      at,
      text: `${at.name.text} is passed without binding this: write ${at.getText()}.bind(${at.expression.getText()})`,
    }));
}

/** A method that is also assigned to has probably been bound: `this.tick = this.tick.bind(this)`. */
function needsThis(checker: ts.TypeChecker, { name }: ts.PropertyAccessExpression): boolean {
  const method = checker.getSymbolAtLocation(name)?.valueDeclaration;
  if (method === undefined || !ts.isMethodDeclaration(method) || method.body === undefined) return false;
  return usesThis(method.body) && !method.parent.getText().replace(/\s/g, "").includes(`this.${name.text}=`);
}

/** Finds `sort()` on an array of numbers. A typed array sorts by value. */
function findTextualSort(checker: ts.TypeChecker, call: ts.CallExpression): CodeWarning[] {
  if (!ts.isPropertyAccessExpression(call.expression) || call.arguments.length > 0) return [];
  const { name, expression } = call.expression;
  if (name.text !== "sort" && name.text !== "toSorted") return [];
  const type = checker.getTypeAtLocation(expression).getNonNullableType();
  const element = checker.isArrayLikeType(type) ? type.getNumberIndexType() : undefined;
  if (element === undefined || !(element.flags & ts.TypeFlags.NumberLike)) return [];
  return [
    {
      at: name,
      text: `${name.text}() compares numbers as text, so 10 comes before 9: write ${name.text}((a, b) => a - b)`,
    },
  ];
}

/** In `call<Reply>("Raft.typo", …)`, TypeScript doesn't infer the name's type, and so accepts any string. */
function findUnknownRpc(checker: ts.TypeChecker, call: ts.CallExpression): CodeWarning[] {
  const name = call.arguments.at(0);
  if (call.typeArguments?.length !== 1 || name === undefined || !ts.isStringLiteralLike(name)) return [];
  const owner = builtInCallee(checker, call)?.parent;
  if (owner === undefined || !ts.isInterfaceDeclaration(owner) || owner.name.text !== "Peer") return [];
  const api = checker.getSymbolAtLocation(owner.getSourceFile())!;
  const known = checker.getDeclaredTypeOfSymbol(checker.tryGetMemberInModuleExports("MethodName", api)!);
  if (checker.isTypeAssignableTo(checker.getStringLiteralType(name.text), known)) return [];
  const names = (known.isUnion() ? known.types : []).flatMap((type) => (type.isStringLiteral() ? type.value : []));
  return [{ at: name, text: describeUnknownRpc(name.text, names) }];
}
