/**
 * Finds the public members of a TypeScript class in its source, for the course's own Raft that `--replica` names. This
 * module loads the TypeScript compiler, which is slow.
 */
import ts from "typescript";
import { unique } from "../../base/lists";

type Member = ts.ClassElement | ts.ParameterDeclaration;

function classesIn(node: ts.Node): ts.ClassLikeDeclaration[] {
  const found = ts.isClassLike(node) ? [node] : [];
  ts.forEachChild(node, (child) => void found.push(...classesIn(child)));
  return found;
}

/** Returns the named class, followed by those of its base classes that are in the same file. */
function ancestryOf(name: string | undefined, all: readonly ts.ClassLikeDeclaration[]): ts.ClassLikeDeclaration[] {
  const own = all.find((each) => name !== undefined && each.name?.text === name);
  if (own === undefined) return [];
  const base = own.heritageClauses?.find(({ token }) => token === ts.SyntaxKind.ExtendsKeyword)?.types[0].expression;
  const others = all.filter((each) => each !== own);
  return [own, ...ancestryOf(base?.getText(), others)];
}

function membersOf({ members }: ts.ClassLikeDeclaration): Member[] {
  return members.flatMap((member): Member[] =>
    ts.isConstructorDeclaration(member)
      ? member.parameters.filter((each) => ts.isParameterPropertyDeclaration(each, member))
      : [member],
  );
}

function isMethod(member: Member): boolean {
  const value = ts.isPropertyDeclaration(member) ? member.initializer : member;
  return (
    value !== undefined &&
    (ts.isMethodDeclaration(value) || ts.isArrowFunction(value) || ts.isFunctionExpression(value))
  );
}

/**
 * Returns the public members in the form that `SubstituteFile` lists, such as `start()` or `static create()`. An RPC
 * handler counts as public.
 */
export function publicMembers(text: string, className: string): string[] {
  const all = classesIn(ts.createSourceFile("substitute.ts", text, ts.ScriptTarget.Latest, true));
  const ancestry = ancestryOf(className, all);
  // If no class has this name, use all classes, because the file may rename its class in the export.
  const named = (ancestry.length > 0 ? ancestry : all).flatMap(membersOf).flatMap((member) => {
    if (member.name === undefined || !ts.isIdentifier(member.name)) return [];
    const name = member.name.text;
    const flags = ts.getCombinedModifierFlags(member);
    const isHandler = new RegExp(`["'\`]${className}\\.${name}["'\`]`).test(text);
    if (flags & ts.ModifierFlags.NonPublicAccessibilityModifier && !isHandler) return [];
    return [`${flags & ts.ModifierFlags.Static ? "static " : ""}${name}${isMethod(member) ? "()" : ""}`];
  });
  return unique(named).filter((member) => /^[\w$ ()]+$/.test(member));
}
