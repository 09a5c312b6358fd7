/**
 * Checks whether the top level of a submission's bundled modules can be run once and shared by all servers. It accepts
 * only declarations that run none of the submission's code, and whose values `Object.freeze` makes immutable. Isolation
 * between servers depends on both.
 *
 * The accepted declarations are primitives, flat tables, enums, functions, and classes without private names or static
 * fields.
 */
import type { AnyNode, CallExpression, Class, Program, Statement, VariableDeclarator } from "acorn";

/**
 * What esbuild declares first, in this order, unless the code needs more helpers. It renames a submission's variables
 * that have these names.
 */
const HELPERS = [
  "__defProp",
  "__getOwnPropDesc",
  "__getOwnPropNames",
  "__hasOwnProp",
  "__name",
  "__export",
  "__copyProps",
  "__toCommonJS",
];

/** esbuild's form of an enum with constant members. The group `name` is the enum's variable. */
const ENUM =
  /^(?<name>\w+) = (?:\/\* @__PURE__ \*\/ )?\(\((\w+)\) => \{(\s*\2\[(\2\["\w+"\] = -?\d+|"\w+")\] = "[^"\\]*";)*\s*return \2;\s*\}\)\(\k<name> \|\| \{\}\)$/;

/** A top-level variable. A `table` is an enum, or an object or an array of primitives. */
interface Declared {
  kind: "primitive" | "table" | "code";
  node: AnyNode;
}

export interface TopLevel {
  declared: ReadonlyMap<string, Declared>;
  /** The offset of the statement that returns the exports. */
  endsAt: number;
}

function isNamed(node: AnyNode, name: string): boolean {
  return node.type === "Identifier" && node.name === name;
}

function isCallOf(node: AnyNode | undefined, name: string): node is CallExpression {
  return node?.type === "CallExpression" && isNamed(node.callee, name);
}

/** Whether an expression reads a property of `Symbol`, such as `Symbol.iterator`. */
function isSymbolProperty(node: AnyNode, property?: string): boolean {
  if (node.type !== "MemberExpression" || node.computed || !isNamed(node.object, "Symbol")) return false;
  return property === undefined || isNamed(node.property, property);
}

function expressionOf(statement: AnyNode): AnyNode | undefined {
  return statement.type === "ExpressionStatement" ? statement.expression : undefined;
}

/** Whether a statement is esbuild's `__name(this, "Raft")` or `__name(sleep, "sleep")`. */
function isNaming(statement: AnyNode): boolean {
  const call = expressionOf(statement);
  return isCallOf(call, "__name") && ["ThisExpression", "Identifier"].includes(call.arguments[0].type);
}

/** Returns the statements of the function in `var submission = (() => { … })()`. */
function statementsOf({ body }: Program): Statement[] {
  const last = body.at(-1);
  const call = last?.type === "VariableDeclaration" ? last.declarations[0].init : undefined;
  const modules = call?.type === "CallExpression" ? call.callee : undefined;
  return modules?.type === "ArrowFunctionExpression" && modules.body.type === "BlockStatement" ? modules.body.body : [];
}

function beginsWithHelpers(statements: readonly Statement[]): boolean {
  return HELPERS.every((name, i) => {
    const statement = statements.at(i);
    return statement?.type === "VariableDeclaration" && isNamed(statement.declarations[0].id, name);
  });
}

class TopLevelReader {
  readonly declared = new Map<string, Declared>();

  constructor(private readonly script: string) {}

  /** Notes what a statement declares. Returns false if the statement isn't accepted. */
  read(statement: Statement): boolean {
    if (statement.type === "FunctionDeclaration") return this.declare(statement.id.name, "code", statement);
    if (statement.type === "VariableDeclaration")
      return statement.declarations.every((each) => this.readVariable(each));
    return isNaming(statement) || isCallOf(expressionOf(statement), "__export");
  }

  private readVariable(node: VariableDeclarator): boolean {
    const { id, init, start, end } = node;
    if (id.type !== "Identifier" || !init) return false;
    if (this.isPrimitive(init)) return this.declare(id.name, "primitive", node);
    if (this.isTable(init) || ENUM.test(this.script.slice(start, end))) return this.declare(id.name, "table", node);
    return this.isCode(init) && this.declare(id.name, "code", node);
  }

  private declare(name: string, kind: Declared["kind"], node: AnyNode): boolean {
    if (this.isTaken(name)) return false;
    this.declared.set(name, { kind, node });
    return true;
  }

  /** Whether a second declaration of this name would change the meaning of an accepted expression. */
  private isTaken(name: string): boolean {
    return name === "Symbol" || HELPERS.includes(name) || this.declared.has(name);
  }

  /** Operators need primitives, because they would call an object's `valueOf`. */
  private readonly isPrimitive = (node: AnyNode | null): boolean => {
    switch (node?.type) {
      case "Literal":
        return node.regex === undefined;
      case "Identifier":
        return this.declared.get(node.name)?.kind === "primitive";
      case "UnaryExpression":
        return this.isPrimitive(node.argument);
      case "BinaryExpression":
        return this.isPrimitive(node.left) && this.isPrimitive(node.right);
      case "CallExpression":
        return isSymbolProperty(node.callee, "for") && node.arguments.every(this.isPrimitive);
      default:
        return false;
    }
  };

  private isTable(node: AnyNode): boolean {
    if (node.type === "ArrayExpression") return node.elements.every(this.isPrimitive);
    if (node.type !== "ObjectExpression") return false;
    return node.properties.every((each) => each.type === "Property" && !each.computed && this.isPrimitive(each.value));
  }

  private isCode(node: AnyNode): boolean {
    if (isCallOf(node, "__name")) return this.isCode(node.arguments[0]);
    if (node.type === "ClassExpression") return this.isPlainClass(node);
    return node.type === "ArrowFunctionExpression" || node.type === "FunctionExpression";
  }

  private isPlainClass({ id, superClass, body }: Class): boolean {
    if (id && this.isTaken(id.name)) return false;
    if (superClass && superClass.type !== "Identifier") return false;
    return body.body.every((member) => {
      if (member.type === "StaticBlock") return member.body.every(isNaming);
      // Freezing doesn't reach a private method, and a private field can be added to a frozen object.
      if (member.key.type === "PrivateIdentifier") return false;
      if (member.computed && !isSymbolProperty(member.key) && !this.isPrimitive(member.key)) return false;
      // A static field is meant to be written, and a rejected promise can hide that the write failed.
      return member.type === "MethodDefinition" || !member.static;
    });
  }
}

/** Returns the modules' top level, or undefined if it has any statement that isn't accepted. */
export function analyzeTopLevel(tree: Program, script: string): TopLevel | undefined {
  const statements = statementsOf(tree);
  const last = statements.at(-1);
  if (last?.type !== "ReturnStatement" || !beginsWithHelpers(statements)) return undefined;
  const reader = new TopLevelReader(script);
  const isAccepted = statements.slice(HELPERS.length, -1).every((each) => reader.read(each));
  return isAccepted ? { declared: reader.declared, endsAt: last.start } : undefined;
}
