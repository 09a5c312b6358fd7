/**
 * A static check for the kit's code inside a realm. Once the submission has run, it may have patched any built-in. So
 * the kit's code must use only the built-ins that inside/builtins.ts captured earlier, and no syntax that looks up a
 * built-in implicitly.
 *
 * "Early" code runs before the submission: the top level of a module, and functions whose names start with `install` or
 * `capture` (but not functions nested in them). All other code is "late".
 *
 * The check relies on types, so a cast can hide a built-in from it. The submission's own objects are cast to the
 * expected shape, as in `(error as { name?: unknown }).name`, because their behavior is the submission's
 * responsibility.
 */
import { relative } from "node:path";
import ts from "typescript";
import { parseOnce } from "../../submission/type-check/parsed-once";

/** A place in the code that uses a built-in that the submission may have patched. */
export interface Uncaptured {
  file: string;
  line: number;
  text: string;
}

const { SyntaxKind, TypeFlags } = ts;

/** Globals that can't be reassigned. */
const FIXED = new Set(["undefined", "NaN", "Infinity"]);
const EARLY = /^(install|capture)/;

/**
 * The only function that may await (inside/builtins.ts), and the only allowed library (inside/format.ts). Both files
 * explain why.
 */
const AWAITER = "follow";
const LIBRARY = "object-inspect";

/** Members that every object has, regardless of its type. */
const OF_EVERY_OBJECT = new Set([
  "constructor",
  "toString",
  "toLocaleString",
  "valueOf",
  "hasOwnProperty",
  "isPrototypeOf",
  "propertyIsEnumerable",
  "__proto__",
]);

/** Methods that aren't safe even when captured, because they look up a symbol, a species, `exec` or a setter. */
const DELEGATES = new Set([
  "split",
  "replace",
  "replaceAll",
  "match",
  "matchAll",
  "search",
  "test",
  "flags",
  "concat",
  "map",
  "filter",
  "flat",
  "flatMap",
  "splice",
  "from",
  "of",
  "fromEntries",
  "groupBy",
  "then",
  "catch",
  "finally",
  "resolve",
  "all",
  "allSettled",
  "any",
  "race",
  "assign",
  "defineProperties",
  "push",
  "unshift",
  "pop",
  "shift",
  "reverse",
  "sort",
  "fill",
  "copyWithin",
]);

/** Functions that read the fields of an object argument, with the index of that argument. */
const READERS = new Map([
  ["defineProperty", 2],
  ["create", 1],
  ["ProxyBuiltin", 1],
]);

const ANYTHING = TypeFlags.Any | TypeFlags.Never;
const PRIMITIVE =
  TypeFlags.StringLike |
  TypeFlags.NumberLike |
  TypeFlags.BigIntLike |
  TypeFlags.BooleanLike |
  TypeFlags.ESSymbolLike |
  TypeFlags.Undefined |
  TypeFlags.Null |
  TypeFlags.Void;

/** Operators that coerce an object to a string or a number. */
const COERCING = new Set([
  SyntaxKind.PlusToken,
  SyntaxKind.MinusToken,
  SyntaxKind.AsteriskToken,
  SyntaxKind.SlashToken,
  SyntaxKind.PercentToken,
  SyntaxKind.PlusEqualsToken,
  SyntaxKind.LessThanToken,
  SyntaxKind.GreaterThanToken,
  SyntaxKind.LessThanEqualsToken,
  SyntaxKind.GreaterThanEqualsToken,
  SyntaxKind.TildeToken,
  SyntaxKind.EqualsEqualsToken,
  SyntaxKind.ExclamationEqualsToken,
]);

/** Returns a finding if the node iterates implicitly. */
function iterationOf(node: ts.Node): string | undefined {
  if (ts.isForOfStatement(node)) return "for … of iterates";
  if (ts.isForInStatement(node)) return "for … in lists what is inherited";
  if (ts.isSpreadElement(node)) return "a spread iterates";
  if (ts.isArrayBindingPattern(node)) return "an array pattern iterates";
  if (ts.isArrayLiteralExpression(node) && isTarget(node)) return "an array pattern iterates";
  return undefined;
}

/** Returns a finding if the node implicitly looks up a member on a prototype, other than by iterating. */
function lookUpOf(node: ts.Node): string | undefined {
  if (ts.isRegularExpressionLiteral(node)) return "a pattern is made of RegExp's prototype: make it at the top";
  if (ts.isAwaitExpression(node) && !isWithinAwaiter(node)) return "await looks up a promise's constructor: use follow";
  if (ts.isTaggedTemplateExpression(node)) return "a tagged template hands its tag an array";
  if (ts.isIdentifier(node) && node.text === "arguments")
    return "arguments lacks what isn't given: use a rest parameter";
  if (!ts.isBinaryExpression(node)) return undefined;
  const { kind } = node.operatorToken;
  if (kind === SyntaxKind.InstanceOfKeyword)
    return "instanceof asks Symbol.hasInstance: use inherits or a private field";
  if (kind === SyntaxKind.InKeyword && !ts.isPrivateIdentifier(node.left)) return "in asks the prototypes: use hasOwn";
  return undefined;
}

/** Returns a finding for a generator or an async function, which is unsafe in both early and late code. */
function kindOf(node: ts.Node): string | undefined {
  if (!isFunction(node)) return undefined;
  // freeze.ts lists empty functions only to get their prototypes.
  if (ts.isArrayLiteralExpression(node.parent) && node.body?.getText() === "{}") return undefined;
  if (node.asteriskToken !== undefined) return "a generator's prototype can be patched";
  const isAsync = hasModifier(node, SyntaxKind.AsyncKeyword);
  return isAsync && nameOf(node) !== AWAITER ? "an async function looks up then" : undefined;
}

function hasModifier(node: ts.Node, kind: ts.SyntaxKind): boolean {
  return ts.canHaveModifiers(node) && (ts.getModifiers(node) ?? []).some((each) => each.kind === kind);
}

function isWithinAwaiter(node: ts.Node): boolean {
  const around = ts.findAncestor(node, ts.isFunctionLike);
  return around !== undefined && nameOf(around) === AWAITER;
}

function isFunction(node: ts.Node): node is ts.FunctionLikeDeclaration {
  return ts.isFunctionLike(node) && "body" in node && node.body !== undefined;
}

function nameOf(node: ts.SignatureDeclaration): string {
  return node.name !== undefined && ts.isIdentifier(node.name) ? node.name.text : "";
}

/** Whether the node is an instance field. Its initializer runs with each construction, so it is late code. */
function isFieldOfInstances(node: ts.Node): boolean {
  return ts.isPropertyDeclaration(node) && !hasModifier(node, SyntaxKind.StaticKeyword);
}

/** Whether the literal is the target of a destructuring assignment. */
function isTarget(node: ts.Node): boolean {
  const { parent } = node;
  if (ts.isBinaryExpression(parent)) {
    return parent.left === node && parent.operatorToken.kind === SyntaxKind.EqualsToken;
  }
  if (ts.isPropertyAssignment(parent)) return parent.initializer === node && isTarget(parent.parent);
  const isPart = ts.isArrayLiteralExpression(parent) || ts.isSpreadElement(parent) || ts.isSpreadAssignment(parent);
  return (isPart || ts.isParenthesizedExpression(parent)) && isTarget(parent);
}

/** Returns the target of an assignment, such as `x` in `x = 1`, `x += 1` and `x++`. */
function assignedBy(node: ts.Node): ts.Expression | undefined {
  if (ts.isBinaryExpression(node)) {
    const { kind } = node.operatorToken;
    return kind >= SyntaxKind.FirstAssignment && kind <= SyntaxKind.LastAssignment ? node.left : undefined;
  }
  if (ts.isPostfixUnaryExpression(node)) return node.operand;
  const isStep = ts.isPrefixUnaryExpression(node) && node.operator !== SyntaxKind.ExclamationToken;
  return isStep && isIncrement(node.operator) ? node.operand : undefined;
}

function isIncrement(operator: ts.PrefixUnaryOperator): boolean {
  return operator === SyntaxKind.PlusPlusToken || operator === SyntaxKind.MinusMinusToken;
}

/** Returns the expressions that the node coerces to strings or numbers. */
function coercedBy(node: ts.Node): readonly ts.Expression[] {
  if (ts.isTemplateSpan(node)) return [node.expression];
  if (ts.isBinaryExpression(node)) return COERCING.has(node.operatorToken.kind) ? [node.left, node.right] : [];
  if (ts.isPrefixUnaryExpression(node)) return COERCING.has(node.operator) ? [node.operand] : [];
  return [];
}

function withoutCast(node: ts.Expression): ts.Expression {
  return ts.isAsExpression(node) || ts.isParenthesizedExpression(node) ? withoutCast(node.expression) : node;
}

/** True for `{ __proto__: null, … }`. */
function hasNullPrototype(node: ts.Expression): boolean {
  const literal = withoutCast(node);
  if (literal.kind === SyntaxKind.NullKeyword) return true;
  if (!ts.isObjectLiteralExpression(literal)) return false;
  return literal.properties.some(
    (each) =>
      ts.isPropertyAssignment(each) &&
      ts.isIdentifier(each.name) &&
      each.name.text === "__proto__" &&
      withoutCast(each.initializer).kind === SyntaxKind.NullKeyword,
  );
}

/** Whether the identifier names a member or a binding, rather than referring to a variable. */
function isMembersName(node: ts.Identifier): boolean {
  const { parent } = node;
  if (ts.isBindingElement(parent)) return parent.name === node || parent.propertyName === node;
  return (ts.isPropertyAccessExpression(parent) || ts.isPropertyAssignment(parent)) && parent.name === node;
}

/** Checks the source files of one program. */
class SourceChecker {
  readonly found: Uncaptured[] = [];
  private readonly checker: ts.TypeChecker;

  constructor(
    private readonly program: ts.Program,
    private readonly root: string,
  ) {
    this.checker = program.getTypeChecker();
  }

  judge(source: ts.SourceFile): void {
    this.visit(source, false);
  }

  private visit(node: ts.Node, isLate: boolean): void {
    if (ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node) || ts.isExportDeclaration(node)) return;
    if (ts.isImportDeclaration(node)) return this.lookAtImport(node);
    if (ts.isHeritageClause(node)) return this.visitHeritage(node, isLate);
    if (ts.isTypeNode(node) && !ts.isExpressionWithTypeArguments(node)) return;
    if (isLate) this.look(node);
    else this.lookEarly(node);
    const kind = kindOf(node);
    if (kind !== undefined) this.add(node, kind);
    const isEarly = isFunction(node) && !isLate && EARLY.test(nameOf(node));
    const isLateWithin = isFunction(node) || isFieldOfInstances(node) ? !isEarly : isLate;
    ts.forEachChild(node, (child) => this.visit(child, isLateWithin || isLate));
  }

  private visitHeritage(node: ts.HeritageClause, isLate: boolean): void {
    if (node.token === SyntaxKind.ExtendsKeyword)
      for (const { expression } of node.types) this.visit(expression, isLate);
  }

  private lookAtImport({ importClause, moduleSpecifier }: ts.ImportDeclaration): void {
    const isType = importClause?.phaseModifier === SyntaxKind.TypeKeyword;
    const isOwn = ts.isStringLiteral(moduleSpecifier) && moduleSpecifier.text.startsWith(".");
    if (!isType && !isOwn) this.add(moduleSpecifier, "a library can't keep the rule");
  }

  /** Reports early code that captures a method that is unsafe even when captured. */
  private lookEarly(node: ts.Node): void {
    if (ts.isCallExpression(node) && ts.isIdentifier(node.expression) && node.expression.text === "uncurry") {
      const [method] = node.arguments.map(withoutCast);
      if (method !== undefined && ts.isPropertyAccessExpression(method)) this.lookAtCapture(method.name, method);
    }
    if (!ts.isBindingElement(node) || !ts.isObjectBindingPattern(node.parent)) return;
    const name = node.propertyName ?? node.name;
    const symbol = ts.isIdentifier(name) ? this.memberOf(node.parent, name.text) : undefined;
    if (ts.isIdentifier(name) && symbol !== undefined && this.isBuiltIn(symbol)) this.lookAtCapture(name, name);
  }

  private lookAtCapture(name: ts.MemberName, node: ts.Node): void {
    const ofBuffer = name.text === "slice" && /Buffer|Array/.test(node.getText());
    if (DELEGATES.has(name.text) || ofBuffer) this.add(node, `${name.text} looks others up, captured or not`);
  }

  private look(node: ts.Node): void {
    const lookUp = iterationOf(node) ?? lookUpOf(node);
    if (lookUp !== undefined) this.add(node, lookUp);
    else if (ts.isIdentifier(node)) this.lookAtName(node);
    else if (ts.isPropertyAccessExpression(node)) this.lookAtMember(node, node.expression, node.name.text);
    else if (ts.isElementAccessExpression(node)) this.lookAtElement(node);
    else if (ts.isBindingElement(node)) this.lookAtBinding(node);
    else if (ts.isObjectLiteralExpression(node) && isTarget(node)) this.lookAtTargets(node);
    else if (ts.isCallExpression(node) || ts.isNewExpression(node)) this.lookAtCall(node);
    this.lookAtAssignment(node);
    for (const each of coercedBy(node)) {
      if (!isOnly(this.checker.getTypeAtLocation(each), PRIMITIVE))
        this.add(each, "an object is asked for a text or a number");
    }
  }

  /** Reports a use of a global, which is looked up at run time. */
  private lookAtName(node: ts.Identifier): void {
    const { parent } = node;
    if (isMembersName(node)) return;
    if (FIXED.has(node.text) || isLibrary(node)) return;
    const symbol = ts.isShorthandPropertyAssignment(parent)
      ? this.checker.getShorthandAssignmentValueSymbol(parent)
      : this.checker.getSymbolAtLocation(node);
    if (node.text === "globalThis" || (symbol !== undefined && this.isBuiltIn(symbol))) {
      this.add(node, `the global ${node.text}`);
    } else if (EARLY.test(node.text) && parent !== symbol?.valueDeclaration) this.add(node, `${node.text} runs late`);
  }

  /** Checks `holder.name`, `holder["name"]`, or `name` in a pattern that destructures `holder`. */
  private lookAtMember(node: ts.Node, holder: ts.Node, name: string): void {
    const type = this.checker.getTypeAtLocation(holder);
    const symbol = this.memberOf(holder, name);
    if (name === "length" && this.hasOwnLength(type)) return;
    if (OF_EVERY_OBJECT.has(name) || (symbol !== undefined && this.isBuiltIn(symbol))) {
      this.add(node, `the built-in member ${name}`);
    } else if ((type.flags & ANYTHING) !== 0) {
      this.add(node, `the member ${name} of anything`);
    } else if (symbol !== undefined && this.mayBeMissing(symbol)) {
      this.add(node, `${name} may be missing: use own`);
    }
  }

  private lookAtElement(node: ts.ElementAccessExpression): void {
    const { expression, argumentExpression } = node;
    if (ts.isStringLiteralLike(argumentExpression)) return this.lookAtMember(node, expression, argumentExpression.text);
    const type = this.checker.getTypeAtLocation(expression);
    const key = this.checker.getTypeAtLocation(argumentExpression);
    if (isOnly(key, TypeFlags.NumberLike) && (type.flags & ANYTHING) === 0) return;
    const symbol = type.getSymbol();
    const isOfTheLanguage = symbol !== undefined && !isRecord(type) && this.isBuiltIn(symbol);
    if (isOfTheLanguage || (type.flags & (ANYTHING | TypeFlags.StringLike)) !== 0) {
      this.add(node, "some built-in member");
    }
  }

  private lookAtBinding(node: ts.BindingElement): void {
    const name = node.propertyName ?? node.name;
    if (!ts.isObjectBindingPattern(node.parent) || node.dotDotDotToken !== undefined) return;
    if (ts.isIdentifier(name) || ts.isStringLiteralLike(name)) this.lookAtMember(node, node.parent, name.text);
  }

  private lookAtTargets(node: ts.ObjectLiteralExpression): void {
    for (const { name } of node.properties) {
      if (name === undefined || !ts.isIdentifier(name)) continue;
      const symbol = this.checker.getPropertySymbolOfDestructuringAssignment(name);
      if (symbol !== undefined && this.isBuiltIn(symbol)) this.add(name, `the built-in member ${name.text}`);
    }
  }

  /** Checks that an object whose fields a built-in reads has a null prototype. */
  private lookAtCall(node: ts.CallExpression | ts.NewExpression): void {
    const callee = node.expression;
    const at = ts.isIdentifier(callee) ? READERS.get(callee.text) : undefined;
    const read = at === undefined ? undefined : node.arguments?.[at];
    if (read !== undefined && !hasNullPrototype(this.literalOf(read)))
      this.add(read, "an object that is read inherits: __proto__: null");
  }

  /** Returns the expression, or its initializer if it names a variable. */
  private literalOf(node: ts.Expression): ts.Expression {
    const expression = withoutCast(node);
    const declared = this.checker.getSymbolAtLocation(expression)?.valueDeclaration;
    const isConstant =
      declared !== undefined && ts.isVariableDeclaration(declared) && declared.initializer !== undefined;
    return isConstant ? withoutCast(declared.initializer!) : expression;
  }

  /**
   * Reports an assignment to an element. If the element doesn't exist yet, a setter on a prototype could intercept it.
   */
  private lookAtAssignment(node: ts.Node): void {
    const target = assignedBy(node);
    if (target === undefined || !ts.isElementAccessExpression(target)) return;
    const type = this.checker.getTypeAtLocation(target.expression);
    const isBare = type.getSymbol()?.name === "Bare";
    if (!isBare && !this.isTypedArray(type)) this.add(node, "an assignment to an element: use put");
  }

  private memberOf(holder: ts.Node, name: string): ts.Symbol | undefined {
    const type = this.checker.getNonNullableType(this.checker.getTypeAtLocation(holder));
    return this.checker.getPropertyOfType(this.checker.getApparentType(type), name);
  }

  /** Whether the type's `length` is an own property, rather than an accessor on a prototype. */
  private hasOwnLength(type: ts.Type): boolean {
    const { checker } = this;
    const whole = checker.getNonNullableType(type);
    const isText = (whole.flags & TypeFlags.StringLike) !== 0;
    const isList = checker.isArrayType(whole) || checker.isTupleType(whole);
    return isText || isList || whole.getCallSignatures().length > 0 || whole.getSymbol()?.name === "RegExpExecArray";
  }

  private isTypedArray(type: ts.Type): boolean {
    return /^(Big)?(Int|Uint|Float)\d+(Clamped)?Array$/.test(type.getSymbol()?.name ?? "");
  }

  /** Whether the symbol is an optional field of one of the kit's interfaces. */
  private mayBeMissing(symbol: ts.Symbol): boolean {
    const isOptional = (symbol.flags & ts.SymbolFlags.Optional) !== 0;
    return isOptional && (symbol.declarations ?? []).some(({ parent }) => ts.isInterfaceDeclaration(parent));
  }

  private isBuiltIn(symbol: ts.Symbol): boolean {
    return (symbol.declarations ?? []).some((each) => this.isOfTheLanguage(each.getSourceFile()));
  }

  private isOfTheLanguage(source: ts.SourceFile): boolean {
    return this.program.isSourceFileDefaultLibrary(source) || source.fileName.includes("/@types/node/");
  }

  private add(node: ts.Node, text: string): void {
    const source = node.getSourceFile();
    const line = source.getLineAndCharacterOfPosition(node.getStart()).line + 1;
    this.found.push({ file: relative(this.root, source.fileName).replaceAll("\\", "/"), line, text });
  }
}

/** Whether the type, or each member of a union, has one of these flags. */
function isOnly(type: ts.Type, flags: ts.TypeFlags): boolean {
  if (type.isUnion()) return type.types.every((each) => isOnly(each, flags));
  const constraint = (type.flags & TypeFlags.TypeParameter) !== 0 ? type.getConstraint() : undefined;
  return constraint !== undefined ? isOnly(constraint, flags) : (type.flags & flags) !== 0;
}

/** Whether the type has a string index signature, like `Record<string, string>`. */
function isRecord(type: ts.Type): boolean {
  return type.getStringIndexType() !== undefined;
}

/** Whether this is the `require` of the allowed library, which the bundler replaces. */
function isLibrary({ text, parent }: ts.Identifier): boolean {
  if (text !== "require" || !ts.isCallExpression(parent)) return false;
  const [name] = parent.arguments;
  return name !== undefined && ts.isStringLiteral(name) && name.text === LIBRARY;
}

/** Returns every place in these files that uses a built-in that a submission could patch. */
export function uncapturedIn(files: readonly string[], root: string): Uncaptured[] {
  const options: ts.CompilerOptions = {
    target: ts.ScriptTarget.ES2022,
    module: ts.ModuleKind.Node16,
    moduleResolution: ts.ModuleResolutionKind.Node16,
    strict: true,
    noEmit: true,
    types: ["node"],
  };
  const host = parseOnce(ts.createCompilerHost(options), (path) => path.includes("/node_modules/"));
  const program = ts.createProgram(files, options, host);
  const judge = new SourceChecker(program, root);
  for (const file of files) judge.judge(program.getSourceFile(file)!);
  return judge.found;
}
