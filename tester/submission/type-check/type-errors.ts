/** The TypeScript compiler over a submission: its type errors, and its contract with the tester. Slow to load. */
import { join } from "node:path";
import * as ts from "typescript";
import { Sources } from "../sources";
import { entriesOf, type ReplicaClass, type RoleInterface } from "../../engine/realm/entries";
import { demandsOf, interfacesSource, type RequiredClass, type RequiredExport } from "./demands";
import { LIB_FILES } from "./lib";
import type { Problem } from "../compiler/problem";
import { promiseWarnings } from "./promise-warnings";
import { INTERFACES_FILE, hostFor, OWN_FOLDER } from "./type-host";
import { inOurWords, lacks } from "./type-words";

/** What {@link findTypeErrors} finds. */
export interface TypeErrors {
  /** As tsc words them. */
  diagnostics: Problem[];
  /** Exports and members of the wrong type or missing, a sentence each. */
  contract: Problem[];
  /** What is most likely a mistake, and keeps nobody from running the code. The notes on its files come first. */
  warnings: Problem[];
  /** A mistake in the types that the service declares. It is the course's fault, and nothing else was checked. */
  fault?: string;
}

/** A misspelled type would count as `any`, and let everything pass. */
function faultIn(program: ts.Program, role: RoleInterface): string | undefined {
  const source = program.getSourceFile(INTERFACES_FILE)!;
  const [wrong] = [...program.getSyntacticDiagnostics(source), ...program.getSemanticDiagnostics(source)];
  if (role === "raft" || wrong === undefined) return undefined;
  const words = ts.flattenDiagnosticMessageText(wrong.messageText, " ");
  return `In the service "${role.name}", an operation has a type that TypeScript doesn't accept: ${words}`;
}

/** As starter/tsconfig.json has them, for editors. */
export function optionsFor(kit: string): ts.CompilerOptions {
  return {
    target: ts.ScriptTarget.ES2022,
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    skipDefaultLibCheck: true,
    isolatedModules: true,
    allowImportingTsExtensions: true,
    resolveJsonModule: true,
    types: [],
    lib: LIB_FILES,
    paths: { raftlab: [join(kit, "tester", "api.ts")] },
  };
}

/** Compares a submission's classes with those demanded. */
class Contract {
  readonly problems: Problem[] = [];
  private readonly checker: ts.TypeChecker;
  private readonly demanded: Map<string, ts.Type>;

  constructor(
    private readonly program: ts.Program,
    private readonly replica: ReplicaClass,
    demandedFile: string,
  ) {
    this.checker = program.getTypeChecker();
    this.demanded = new Map(
      [demandedFile, INTERFACES_FILE]
        .flatMap((file) => this.exportsOf(file))
        .map((symbol) => [symbol.name, this.checker.getDeclaredTypeOfSymbol(symbol)]),
    );
  }

  check({ newType, ...demanded }: RequiredExport): void {
    const { file, className } = demanded;
    const symbol = this.exportsOf(OWN_FOLDER + file).find(({ name }) => name === className);
    const type = symbol && this.typeOf(symbol);
    const instance = type?.getConstructSignatures()[0]?.getReturnType();
    if (symbol === undefined || type === undefined || instance === undefined) {
      this.problems.push({ file, text: `${file} exports no class ${className}` });
      return;
    }
    const wanted = this.demanded.get(newType)!;
    if (!this.checker.isTypeAssignableTo(type, wanted)) {
      const parameters = this.checker.signatureToString(wanted.getConstructSignatures()[0]!).replace(/: unknown$/, "");
      this.add(symbol, file, `the constructor of class ${className} must accept ${parameters}`);
    }
    this.checkMembers(symbol, instance, demanded);
  }

  private checkMembers(owner: ts.Symbol, instance: ts.Type, demanded: RequiredClass): void {
    const { file, className, type } = demanded;
    if (type === "Replica") this.checkProtocol(owner, instance, file);
    for (const wanted of this.demanded.get(type)!.getProperties()) {
      const name = type === "Server" && wanted.name === "replica" ? this.replica.field : wanted.name;
      const found = this.checker.getPropertyOfType(instance, name);
      if (found !== undefined) this.checkMember(found, wanted, demanded);
      else if (!(wanted.flags & ts.SymbolFlags.Optional)) {
        const kind = wanted.flags & ts.SymbolFlags.Method ? "method" : "field";
        this.add(owner, file, `class ${className} has no ${kind} ${name}`);
      }
    }
  }

  /** A solution of another lab may be right, and is no answer here. */
  private checkProtocol(owner: ts.Symbol, instance: ts.Type, file: string): void {
    const { className, handlers, others } = this.replica;
    const has = (name: string): boolean => this.checker.getPropertyOfType(instance, name) !== undefined;
    if (handlers.some(has)) return;
    const other = Object.entries(others).find(([, names]) => names.every(has));
    if (other === undefined) return;
    const [title, names] = other;
    this.add(
      owner,
      file,
      `class ${className} implements ${title} (${names.join(", ")}), but this lab uses a different protocol`,
    );
  }

  private checkMember(found: ts.Symbol, wanted: ts.Symbol, { file, className }: RequiredClass): void {
    const member = `${className}.${found.name}`;
    const declaration = found.valueDeclaration;
    const modifiers = declaration === undefined ? 0 : ts.getCombinedModifierFlags(declaration);
    if (modifiers & (ts.ModifierFlags.Private | ts.ModifierFlags.Protected)) {
      this.add(found, file, `${member} must be public`);
      return;
    }
    const type = this.typeOf(found);
    const wantedType = this.checker.getNonNullableType(this.typeOf(wanted));
    if (this.checker.isTypeAssignableTo(type, wantedType)) return;
    if (wanted.name === "replica") this.checkMembers(found, type, { ...this.replica, type: "Replica", file });
    else this.add(found, file, `${member} must be ${this.show(wantedType)}, but is ${this.show(type)}`);
  }

  private exportsOf(path: string): ts.Symbol[] {
    const source = this.program.getSourceFile(path);
    const module = source && this.checker.getSymbolAtLocation(source);
    return module === undefined ? [] : this.checker.getExportsOfModule(module);
  }

  private typeOf(symbol: ts.Symbol): ts.Type {
    const isAlias = (symbol.flags & ts.SymbolFlags.Alias) !== 0;
    return this.checker.getTypeOfSymbol(isAlias ? this.checker.getAliasedSymbol(symbol) : symbol);
  }

  private show(type: ts.Type): string {
    return this.checker.typeToString(type, undefined, ts.TypeFormatFlags.NoTruncation);
  }

  private add(symbol: ts.Symbol, file: string, text: string): void {
    const declaration = symbol.declarations?.[0];
    const source = declaration?.getSourceFile();
    if (declaration === undefined || source === undefined || !source.fileName.startsWith(OWN_FOLDER)) {
      this.problems.push({ file, text });
      return;
    }
    const at = ts.getNameOfDeclaration(declaration) ?? declaration;
    this.problems.push({ ...placeOf(source, at.getStart(source)), text });
  }
}

function placeOf(source: ts.SourceFile, at: number): { file: string; line: number; column: number } {
  const { line, character } = source.getLineAndCharacterOfPosition(at);
  return { file: source.fileName.replace(OWN_FOLDER, ""), line: line + 1, column: character + 1 };
}

/** Problems that are told, and characters of each: whoever has more mends these first. */
const PROBLEMS_MAX = 200;
const TEXT_MAX = 4_000;

/** Its message in our words or tsc's, without a path of the host; what follows the first line says why, indented. */
function problemOf({ file, start, messageText, code }: ts.Diagnostic): Problem {
  const words = ts
    .flattenDiagnosticMessageText(messageText, "\n")
    .replaceAll(OWN_FOLDER, "")
    // How api.ts writes the type of a reply, and no help to its reader.
    .replace(/NoInfer<(\w+)>/g, "$1");
  const text = inOurWords(code, words.slice(0, TEXT_MAX));
  return file === undefined || start === undefined ? { text } : { ...placeOf(file, start), text };
}

/**
 * A `@ts-expect-error` above a line without an error. It harms nothing, and it would make a program fail once the language
 * gains what that line uses.
 */
const NEEDLESS_EXPECTATION = 2578;

/** Names that TypeScript's ES5 declares and a realm lacks. */
const ABSENT = new Set(["Intl", "eval"]);

/** Uses of these names, which tsc takes for declared. */
function absentNames(program: ts.Program, source: ts.SourceFile): Problem[] {
  const checker = program.getTypeChecker();
  const problems: Problem[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isIdentifier(node) && ABSENT.has(node.text)) {
      const declarations = checker.getSymbolAtLocation(node)?.declarations ?? [];
      const isLibrarys = declarations.some((each) => program.isSourceFileDefaultLibrary(each.getSourceFile()));
      if (isLibrarys) {
        problems.push({ ...placeOf(source, node.getStart(source)), text: lacks(node.text) });
      }
    }
    ts.forEachChild(node, visit);
  };
  if (/\b(Intl|eval)\b/.test(source.text)) visit(source);
  return problems;
}

/** What is said of a line that would change what a submission is checked against. */
const REFERENCE_RULE = "a submission can't load additional type declarations: remove the line";
/** How many characters of such a line are shown. */
const LINE_MAX = 100;

/**
 * Lines such as `/// <reference lib="dom" />`: they would declare names that no realm has. Those that name files or packages
 * find nothing but the submission's own, and TypeScript 6 takes no notice of `no-default-lib`.
 */
function libraryReferences(source: ts.SourceFile): Problem[] {
  return source.libReferenceDirectives.map(({ pos }) => {
    const { line } = source.getLineAndCharacterOfPosition(pos);
    const from = source.getPositionOfLineAndCharacter(line, 0);
    const shown = source.text.slice(from).split("\n", 1)[0].trim().slice(0, LINE_MAX);
    return { ...placeOf(source, from), text: `uses ${shown}; ${REFERENCE_RULE}` };
  });
}

function warningsIn(program: ts.Program, source: ts.SourceFile, role: RoleInterface): Problem[] {
  const found = promiseWarnings(program, source, role);
  return found.map(({ at, text }) => ({ ...placeOf(source, at.getStart(source)), text: `warning: ${text}` }));
}

/**
 * Type-checks a submission against exactly the declarations that it may use.
 * @param submission its folder, or its files
 * @param kit the kit's own top folder
 */
export function findTypeErrors(
  submission: string | Sources,
  role: RoleInterface,
  replica: ReplicaClass,
  kit: string,
): TypeErrors {
  const files = entriesOf(role, replica);
  const sources = typeof submission === "string" ? new Sources(submission, replica.file, files) : submission;
  if (sources.problem !== undefined) return { diagnostics: [{ text: sources.problem }], contract: [], warnings: [] };
  const spelled = (file: string): string => sources.named(file)?.name ?? file;
  const demandedFile = join(kit, "tester", "submission", "type-check", "required-classes.ts");
  const entries = files.map((file) => OWN_FOLDER + spelled(file));
  const roots = [...entries, demandedFile, INTERFACES_FILE, join(kit, "tester", "realm", "globals.d.ts")];
  const options = optionsFor(kit);
  const program = ts.createProgram(roots, options, hostFor(options, sources, kit, interfacesSource(role)));
  const fault = faultIn(program, role);
  if (fault !== undefined) return { diagnostics: [], contract: [], warnings: [], fault };
  const own = program.getSourceFiles().filter(({ fileName }) => fileName.startsWith(OWN_FOLDER));
  // One missing bracket makes errors all over its file: only the first is worth reading.
  const syntax = own.flatMap((source) => program.getSyntacticDiagnostics(source).slice(0, 1));
  if (syntax.length > 0) return { diagnostics: syntax.map((each) => problemOf(each)), contract: [], warnings: [] };
  const found = own
    .flatMap((source) => program.getSemanticDiagnostics(source))
    .filter(({ code }) => code !== NEEDLESS_EXPECTATION);
  const diagnostics = found.slice(0, PROBLEMS_MAX).map((diagnostic) => problemOf(diagnostic));
  for (const source of own) diagnostics.push(...libraryReferences(source), ...absentNames(program, source));
  const contract = new Contract(program, replica, demandedFile);
  for (const demand of demandsOf(role, replica)) contract.check({ ...demand, file: spelled(demand.file) });
  const warnings = diagnostics.length > 0 ? [] : own.flatMap((source) => warningsIn(program, source, role));
  const notes = sources.notes.map((text) => ({ text }));
  return { diagnostics, contract: contract.problems, warnings: [...notes, ...warnings] };
}
