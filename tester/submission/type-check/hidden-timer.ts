/** Recognizes a call that was meant for a global timer function, but reaches the import from `timers/promises`. */
import * as ts from "typescript";

const TIMER = /^set(Timeout|Interval|Immediate)$/;

function isFromTimersPromises(checker: ts.TypeChecker, name: ts.Identifier): boolean {
  const imported = ts.findAncestor(checker.getSymbolAtLocation(name)?.declarations?.at(0), ts.isImportDeclaration);
  return imported?.moduleSpecifier.getText().includes("timers/promises") ?? false;
}

/** Returns the advice if the diagnostic's line has such a call, whose errors would otherwise mislead. */
export function describeHiddenTimer(checker: ts.TypeChecker, { file, start }: ts.Diagnostic): string | undefined {
  if (file === undefined || start === undefined || !file.text.includes("timers/promises")) return undefined;
  const lineOf = (at: number): number => file.getLineAndCharacterOfPosition(at).line;
  const find = (node: ts.Node): string | undefined => {
    if (ts.isCallExpression(node) && ts.isIdentifier(node.expression) && lineOf(node.getStart()) === lineOf(start)) {
      const { expression: called, arguments: args } = node;
      const getsCallback = args.length > 0 && checker.getTypeAtLocation(args[0]).getCallSignatures().length > 0;
      if (getsCallback && TIMER.test(called.text) && isFromTimersPromises(checker, called)) return called.text;
    }
    return ts.forEachChild(node, find);
  };
  const name = find(file);
  return name && `the import from "node:timers/promises" hides the global ${name}: import { ${name} as delay }`;
}
