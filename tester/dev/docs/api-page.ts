/**
 * Generates docs/extending/api.md from the exports of raftlab/kit, the types that they reference, and their doc
 * comments.
 *
 * It uses the compiler's API. API Extractor needs declaration files that the kit's build doesn't write, and its report
 * would duplicate the page.
 */
import { join } from "node:path";
import ts from "typescript";
import { byName } from "../../base/sort-by";

export interface ApiEntry {
  name: string;
  isExported: boolean;
  isType: boolean;
  comment: string;
  /** The declaration, without function bodies and private members. */
  code: string;
}

/** A `?` already tells the reader that a field may be undefined. */
const OPTIONAL_AND_UNDEFINED = /(?<=\?: [^;\n]*) \| undefined(?=;$)/gm;

function isInternal(node: ts.Declaration): boolean {
  const isPrivate = (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Private) !== 0;
  return isPrivate || ts.getJSDocTags(node).some(({ tagName }) => tagName.text === "internal");
}

/** Returns a node's doc comment verbatim, or `""`. */
function rawComment(node: ts.Node): string {
  return ts.getJSDocCommentsAndTags(node).filter(ts.isJSDoc).at(-1)?.getText() ?? "";
}

function proseOf(node: ts.Node): string {
  return rawComment(node)
    .replace(/^\/\*\*|\*\/$/g, "")
    .replace(/^ *\*? ?/gm, "")
    .replace(/\{@link (\S+?)\}/g, "`$1`")
    .replace(/^@param (\w+)/gm, "- `$1`:")
    .replace(/^@(throws|returns)/gm, "- It $1")
    .replace(/^- /m, "\n- ")
    .trim();
}

/** Collects the declarations that make up the public API. */
class Surface {
  readonly entries = new Map<ts.Symbol, ApiEntry>();

  constructor(private readonly checker: ts.TypeChecker) {}

  /**
   * Adds a symbol and returns its declaration. Returns undefined if the symbol was already added or comes from a
   * package.
   */
  add(alias: ts.Symbol, isExported: boolean): ts.Declaration | undefined {
    const symbol = alias.flags & ts.SymbolFlags.Alias ? this.checker.getAliasedSymbol(alias) : alias;
    const node = symbol.declarations?.[0];
    if (node === undefined || this.entries.has(symbol) || ts.isTypeParameterDeclaration(node)) return undefined;
    if (node.getSourceFile().fileName.includes("/node_modules/")) return undefined;
    const isType = !ts.isFunctionDeclaration(node) && !ts.isVariableDeclaration(node);
    const code = withLineComments(this.codeOf(node)).replace(OPTIONAL_AND_UNDEFINED, "");
    this.entries.set(symbol, { name: alias.name, isExported, isType, comment: proseOf(node), code });
    return node;
  }

  /** Adds the types that a declaration references, recursively. */
  addReferencedTypes(node: ts.Node): void {
    if (ts.isBlock(node) || ts.isConstructorDeclaration(node)) return;
    if ((ts.isClassElement(node) || ts.isTypeElement(node)) && isInternal(node)) return;
    if (ts.isVariableDeclaration(node)) return node.type && this.addReferencedTypes(node.type);
    const name = ts.isExpressionWithTypeArguments(node)
      ? node.expression
      : (node as Partial<ts.TypeReferenceNode>).typeName;
    const symbol = name && this.checker.getSymbolAtLocation(name);
    const added = symbol && this.add(symbol, false);
    if (added !== undefined) this.addReferencedTypes(added);
    ts.forEachChild(node, (child) => this.addReferencedTypes(child));
  }

  private codeOf(node: ts.Declaration): string {
    if (ts.isFunctionDeclaration(node)) return this.headOf(node);
    if (ts.isVariableDeclaration(node)) return `const ${node.name.getText()}: ${this.typeOf(node)}`;
    if (ts.isClassDeclaration(node)) return this.classOf(node);
    // Expand a type that is derived from a constant with `typeof`, since the page doesn't show that constant.
    if (ts.isTypeAliasDeclaration(node) && /\btypeof\b/.test(node.type.getText()) && !node.getText().includes("\n"))
      return `type ${node.name.text} = ${this.formatType(this.checker.getTypeAtLocation(node))};`;
    const members = ts.isInterfaceDeclaration(node) ? node.members.filter(isInternal) : [];
    return members.reduce(
      (code, member) => code.replace(member.getFullText(), ""),
      node.getText().replace(/^export /, ""),
    );
  }

  private headOf(node: ts.FunctionLikeDeclaration): string {
    const head = node.getSourceFile().text.slice(node.getStart(), node.body?.getStart());
    return `${head.replace(/^(export )?(async )?/, "").trimEnd()};`;
  }

  /** Renders a class as an interface, because scenarios receive instances and never construct one. */
  private classOf({ name, members }: ts.ClassDeclaration): string {
    const parameters = members.filter(ts.isConstructorDeclaration).flatMap((made) => [...made.parameters]);
    const fields = parameters.filter((each) => ts.isParameterPropertyDeclaration(each, each.parent));
    const shown = [...fields, ...members].filter((each) => !ts.isConstructorDeclaration(each) && !isInternal(each));
    const lines = shown.map((member) => {
      const isMethod = ts.isMethodDeclaration(member) || ts.isGetAccessorDeclaration(member);
      const code = isMethod ? this.headOf(member) : `${member.name!.getText()}: ${this.typeOf(member)}`;
      return `  ${rawComment(member)}\n  ${code}`;
    });
    return `interface ${name!.text} {\n${lines.join("\n")}\n}`;
  }

  /**
   * Returns a constant's type, widened if it is a literal. Values aren't part of the API, since settings can change
   * them.
   */
  private typeOf(node: ts.Declaration): string {
    const written = (node as ts.VariableDeclaration).type?.getText();
    return `${written ?? this.formatType(this.checker.getBaseTypeOfLiteralType(this.checker.getTypeAtLocation(node)))};`;
  }

  private formatType(type: ts.Type): string {
    // Sort the members, because the checker lists them in the order in which it first saw them.
    if (type.isUnion() && type.types.every((each) => each.isStringLiteral()))
      return type.types
        .map((each) => JSON.stringify(each.value))
        .sort()
        .join(" | ");
    return this.checker.typeToString(type, undefined, ts.TypeFormatFlags.NoTruncation);
  }
}

/** Returns the public API of the kit in `root`: the exports in source order, then the types that they reference. */
export function collectApi(root: string): ApiEntry[] {
  const file = join(root, "tester", "kit.ts");
  const options = { strict: true, module: ts.ModuleKind.Node16, lib: ["lib.es2022.d.ts"], types: [] };
  const program = ts.createProgram([file], options);
  const checker = program.getTypeChecker();
  const surface = new Surface(checker);
  const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)!)!);
  for (const node of exported.flatMap((symbol) => surface.add(symbol, true) ?? [])) surface.addReferencedTypes(node);
  const entries = [...surface.entries.values()];
  // The engine has narrower forms of some public types, under the same names.
  const names = new Set(exported.map(({ name }) => name));
  return entries.filter(({ name, isExported }) => isExported || !names.has(name));
}

/** Turns doc comments into line comments, which take fewer lines. */
function withLineComments(code: string): string {
  return code.replace(/^ *(\/\*\*|\*\/|\*)\r?\n| \*\/$/gm, "").replace(/^( *)(?:\/\*\*| \*) /gm, "$1// ");
}

/** Lists declarations in one block, without headings that would repeat their names. */
function renderListing(title: string, entries: readonly ApiEntry[]): string[] {
  const declarations = entries.map(
    ({ comment, code }) => `${comment.replace(/\n+/g, "\n").replace(/^ */gm, "// ")}\n${code}`,
  );
  return [`## ${title}`, `\`\`\`ts\n${declarations.join("\n\n")}\n\`\`\``];
}

export function renderApiPage(entries: readonly ApiEntry[]): string {
  const section = (title: string, some: readonly ApiEntry[]): string[] => [
    `## ${title}`,
    ...some.flatMap(({ name, comment, code }) => [`### ${name}`, comment, `\`\`\`ts\n${code}\n\`\`\``]),
  ];
  const parts = [
    "# The API: raftlab/kit",
    "`make docs` generates this page from the code, and a test compares the two, so every API change appears here.\n" +
      "Start with [a test](a-test.md), [a law](a-law.md) or [a lab part](a-lab.md).",
    "<!-- prettier-ignore-start -->",
    ...section(
      "Functions",
      entries.filter(({ code }) => code.startsWith("function ")),
    ),
    ...renderListing(
      "Values",
      entries.filter(({ code }) => code.startsWith("const ")),
    ),
    ...section("Types", entries.filter(({ isType, isExported }) => isType && isExported).sort(byName)),
    ...renderListing("Referenced types", entries.filter(({ isExported }) => !isExported).sort(byName)),
    "<!-- prettier-ignore-end -->",
  ];
  return `${parts.filter((part) => part !== "").join("\n\n")}\n`.replaceAll("\r\n", "\n");
}
