/**
 * Runs the TypeScript compiler on a submission to find type errors and violations of the required interface. Slow to
 * load.
 */
import { join } from "node:path";
import * as ts from "typescript";
import { isAmbient } from "../ambient";
import { withJavaScriptFirst } from "../plain-javascript";
import { MemoryTree } from "../memory-tree";
import { Sources } from "../sources";
import { entriesOf, withoutMissingClasses, type ReplicaClass, type RoleInterface } from "../../engine/runtime/entries";
import { findCallWarnings } from "./call-warnings";
import { listRequiredExports, interfacesSource, type RequiredClass, type RequiredExport } from "./demands";
import { describeHiddenTimer } from "./hidden-timer";
import { COMPILER_OPTIONS } from "./lib";
import { isMissingAwait, MISSING_AWAIT } from "./missing-await";
import type { Problem } from "../compiler/problem";
import { findPromiseWarnings } from "./promise-warnings";
import { INTERFACES_FILE, createRestrictedHost, OWN_FOLDER } from "./type-host";
import { describeUnavailable } from "../global-advice";
import { rewordForStudents } from "./reword-errors";

export interface TypeErrors {
  /** The errors that tsc reports. */
  diagnostics: Problem[];
  /** The exports and members that are missing or have the wrong type. */
  contract: Problem[];
  /** Likely mistakes that don't prevent the code from running. Notes about the submission's files come first. */
  warnings: Problem[];
  /** An error in the types that the service declares. This is the course's fault, and nothing else was checked. */
  fault?: string;
}

function onlyDiagnostics(diagnostics: Problem[]): TypeErrors {
  return { diagnostics, contract: [], warnings: [] };
}

/** Checks the service's own types. A misspelled type would count as `any` and let everything pass. */
function findServiceTypeError(program: ts.Program, role: RoleInterface): string | undefined {
  const source = program.getSourceFile(INTERFACES_FILE)!;
  const [firstError] = [...program.getSyntacticDiagnostics(source), ...program.getSemanticDiagnostics(source)];
  if (role === "raft" || firstError === undefined) return undefined;
  const message = ts.flattenDiagnosticMessageText(firstError.messageText, " ");
  return `In the service "${role.name}", an operation has a type that TypeScript doesn't accept: ${message}`;
}

export function optionsFor(kit: string): ts.CompilerOptions {
  const { options } = ts.convertCompilerOptionsFromJson(COMPILER_OPTIONS, kit);
  return { ...options, skipDefaultLibCheck: true, paths: { raftlab: [join(kit, "tester", "api.ts")] } };
}

/** Compares a submission's classes with the required ones. */
class ContractChecker {
  readonly problems: Problem[] = [];
  private readonly checker: ts.TypeChecker;
  /** The required types by name, such as `Replica` for an instance and `NewReplica` for its constructor. */
  private readonly required: Map<string, ts.Type>;

  constructor(
    private readonly program: ts.Program,
    private readonly replica: ReplicaClass,
    requiredClassesFile: string,
  ) {
    this.checker = program.getTypeChecker();
    this.required = new Map(
      [requiredClassesFile, INTERFACES_FILE]
        .flatMap((file) => this.exportsOf(file))
        .map((symbol) => [symbol.name, this.checker.getDeclaredTypeOfSymbol(symbol)]),
    );
  }

  check({ newType, ...required }: RequiredExport): void {
    const { file, className } = required;
    const symbol = this.exportsOf(OWN_FOLDER + file).find(({ name }) => name === className);
    const type = symbol && this.typeOf(symbol);
    const instance = type?.getConstructSignatures()[0]?.getReturnType();
    if (symbol === undefined || type === undefined || instance === undefined) {
      this.problems.push({ file, text: `${file} exports no class ${className}` });
      return;
    }
    const expected = this.required.get(newType)!;
    if (!this.checker.isTypeAssignableTo(type, expected)) {
      const parameters = this.checker
        .signatureToString(expected.getConstructSignatures()[0]!)
        .replace(/: unknown$/, "");
      this.addProblem(symbol, file, `the constructor of class ${className} must accept ${parameters}`);
    }
    this.checkMembers(symbol, instance, required);
  }

  private checkMembers(owner: ts.Symbol, instance: ts.Type, required: RequiredClass): void {
    const { file, className, type } = required;
    if (type === "Replica") this.checkProtocol(owner, instance, file);
    for (const expected of this.required.get(type)!.getProperties()) {
      // In the `Server` interface, `replica` is a placeholder for the field that the protocol names, such as `raft`.
      const name = type === "Server" && expected.name === "replica" ? this.replica.field : expected.name;
      const found = this.checker.getPropertyOfType(instance, name);
      if (found !== undefined) this.checkMember(found, expected, required);
      else if (!(expected.flags & ts.SymbolFlags.Optional)) {
        const kind = expected.flags & ts.SymbolFlags.Method ? "method" : "field";
        this.addProblem(owner, file, `class ${className} has no ${kind} ${name}`);
      }
    }
  }

  /** Reports a class that implements a different protocol. It may be a correct solution, but not for this lab. */
  private checkProtocol(owner: ts.Symbol, instance: ts.Type, file: string): void {
    // `handlers` are this protocol's usual RPC handlers, and `others` has those of each other protocol, by its title.
    const { className, handlers, others } = this.replica;
    const has = (name: string): boolean => this.checker.getPropertyOfType(instance, name) !== undefined;
    if (handlers.some(has)) return;
    const other = Object.entries(others).find(([, names]) => names.every(has));
    if (other === undefined) return;
    const [title, names] = other;
    this.addProblem(
      owner,
      file,
      `class ${className} implements ${title} (${names.join(", ")}), but this lab uses a different protocol`,
    );
  }

  private checkMember(found: ts.Symbol, expected: ts.Symbol, { file, className }: RequiredClass): void {
    const member = `${className}.${found.name}`;
    const declaration = found.valueDeclaration;
    const modifiers = declaration === undefined ? 0 : ts.getCombinedModifierFlags(declaration);
    if (modifiers & (ts.ModifierFlags.Private | ts.ModifierFlags.Protected)) {
      this.addProblem(found, file, `${member} must be public`);
      return;
    }
    const type = this.typeOf(found);
    const expectedType = this.checker.getNonNullableType(this.typeOf(expected));
    if (this.checker.isTypeAssignableTo(type, expectedType)) return;
    // If a server's replica has the wrong type, report which of its members are wrong.
    if (expected.name === "replica") this.checkMembers(found, type, { ...this.replica, type: "Replica", file });
    else
      this.addProblem(
        found,
        file,
        `${member} must be ${this.formatType(expectedType)}, but is ${this.formatType(type)}`,
      );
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

  private formatType(type: ts.Type): string {
    return this.checker.typeToString(type, undefined, ts.TypeFormatFlags.NoTruncation);
  }

  private addProblem(symbol: ts.Symbol, file: string, text: string): void {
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

/** The maximum number of reported problems, and the maximum length of each. */
const PROBLEMS_MAX = 200;
const TEXT_MAX = 4_000;

/**
 * Converts a diagnostic to a problem, without any path on this machine. Indented lines after the first give the cause.
 */
function toProblem({ file, start, length = 0, messageText, code }: ts.Diagnostic): Problem {
  const message = ts
    .flattenDiagnosticMessageText(messageText, "\n")
    .replaceAll(OWN_FOLDER, "")
    // api.ts wraps reply types in NoInfer, which would only confuse the student.
    .replace(/NoInfer<(\w+)>/g, "$1");
  const marked = file?.text.slice(start).slice(0, Math.min(length, TEXT_MAX));
  const before = file?.text.slice(0, start).slice(-TEXT_MAX);
  const text = rewordForStudents(code, message.slice(0, TEXT_MAX), marked, before);
  return file === undefined || start === undefined ? { text } : { ...placeOf(file, start), text };
}

/**
 * The error for an unused `@ts-expect-error`. We ignore it, so that supporting a new feature can't break old programs.
 */
const NEEDLESS_EXPECTATION = 2578;

/** Names that TypeScript's ES5 library declares but a realm lacks. */
const ABSENT = new Set(["Intl", "eval"]);

/** Reports uses of the ABSENT names, which tsc accepts. */
function findAbsentNames(program: ts.Program, source: ts.SourceFile): Problem[] {
  const checker = program.getTypeChecker();
  const problems: Problem[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isIdentifier(node) && ABSENT.has(node.text)) {
      const declarations = checker.getSymbolAtLocation(node)?.declarations ?? [];
      const isBuiltIn = declarations.some((each) => program.isSourceFileDefaultLibrary(each.getSourceFile()));
      if (isBuiltIn) {
        problems.push({ ...placeOf(source, node.getStart(source)), text: describeUnavailable(node.text) });
      }
    }
    ts.forEachChild(node, visit);
  };
  if (/\b(Intl|eval)\b/.test(source.text)) visit(source);
  return problems;
}

const REFERENCE_RULE = "a submission can't load additional type declarations: remove the line";
/** The maximum number of characters of a `/// <reference>` line that the error message quotes. */
const LINE_MAX = 100;

/**
 * Reports lines such as `/// <reference lib="dom" />`, which would declare names that no realm has. References to files
 * or packages are harmless because they resolve only within the submission, and TypeScript 6 ignores `no-default-lib`.
 */
function findLibraryReferences(source: ts.SourceFile): Problem[] {
  return source.libReferenceDirectives.map(({ pos }) => {
    const { line } = source.getLineAndCharacterOfPosition(pos);
    const from = source.getPositionOfLineAndCharacter(line, 0);
    const directive = source.text.slice(from).split("\n", 1)[0].trim().slice(0, LINE_MAX);
    return { ...placeOf(source, from), text: `uses ${directive}; ${REFERENCE_RULE}` };
  });
}

function findWarnings(program: ts.Program, source: ts.SourceFile, role: RoleInterface): Problem[] {
  const found = [...findPromiseWarnings(program, source, role), ...findCallWarnings(program.getTypeChecker(), source)];
  return found.map(({ at, text }) => ({ ...placeOf(source, at.getStart(source)), text: `warning: ${text}` }));
}

/**
 * Type-checks a submission against exactly the declarations that it may use.
 *
 * @param submission the submission's folder, or its files
 * @param kit the kit's root folder
 */
export function findTypeErrors(
  submission: string | Sources,
  required: RoleInterface,
  replica: ReplicaClass,
  kit: string,
): TypeErrors {
  const files = entriesOf(required, replica);
  const sources = typeof submission === "string" ? new Sources(submission, replica.file, files) : submission;
  if (sources.problem !== undefined) return onlyDiagnostics([{ text: sources.problem }]);
  const role = withoutMissingClasses(required, sources);
  const requiredClassesFile = join(kit, "tester", "submission", "type-check", "required-classes.ts");
  const entries = entriesOf(role, replica).map((file) => OWN_FOLDER + actualFileName(file, sources));
  const options = optionsFor(kit);
  const host = createRestrictedHost(options, sources, kit, interfacesSource(role));
  // Ambient files declare global types without being imported, so they must be added as roots.
  const ambient = sources.files.filter(isAmbient).map(({ name }) => OWN_FOLDER + name);
  // Of two declarations of one name, the first counts. As in an editor, that is the submission's.
  const globals = join(kit, "tester", "realm", "globals.d.ts");
  const program = ts.createProgram(
    [...entries, requiredClassesFile, INTERFACES_FILE, ...ambient, globals],
    options,
    host,
  );
  const found = collectErrors(program, sources, role, replica, requiredClassesFile);
  if (found.diagnostics.length === 0) return found;
  // If the errors come from untyped JavaScript, replace them with one message that says so.
  const javaScript = withJavaScriptFirst(found.diagnostics, sources.files);
  return javaScript === undefined ? found : onlyDiagnostics(javaScript);
}

/** Parses and binds the standard library, which all checks of this process share. */
export function loadLibrary(kit: string): void {
  const options = optionsFor(kit);
  const host = createRestrictedHost(options, new Sources(new MemoryTree({})), kit, "");
  ts.createProgram([INTERFACES_FILE], options, host).getTypeChecker();
}

/** Returns the name that a required file has in the submission, which may differ in case. */
function actualFileName(file: string, sources: Sources): string {
  return sources.findByName(file)?.name ?? file;
}

function collectErrors(
  program: ts.Program,
  sources: Sources,
  role: RoleInterface,
  replica: ReplicaClass,
  requiredClassesFile: string,
): TypeErrors {
  const fault = findServiceTypeError(program, role);
  if (fault !== undefined) return { ...onlyDiagnostics([]), fault };
  const submissionFiles = program.getSourceFiles().filter(({ fileName }) => fileName.startsWith(OWN_FOLDER));
  // One missing bracket causes errors throughout a file, so only the first is worth reporting.
  const syntax = submissionFiles.flatMap((source) => program.getSyntacticDiagnostics(source).slice(0, 1));
  if (syntax.length > 0) return onlyDiagnostics(syntax.map(toProblem));
  const found = submissionFiles
    .flatMap((source) => program.getSemanticDiagnostics(source))
    .filter(({ code }) => code !== NEEDLESS_EXPECTATION);
  const diagnostics = found.slice(0, PROBLEMS_MAX).map((diagnostic) => {
    const problem = toProblem(diagnostic);
    const hiddenTimer = describeHiddenTimer(program.getTypeChecker(), diagnostic);
    if (hiddenTimer !== undefined) return { ...problem, text: hiddenTimer };
    return isMissingAwait(program.getTypeChecker(), diagnostic) ? { ...problem, text: MISSING_AWAIT } : problem;
  });
  for (const source of submissionFiles)
    diagnostics.push(...findLibraryReferences(source), ...findAbsentNames(program, source));
  const contract = new ContractChecker(program, replica, requiredClassesFile);
  for (const requiredExport of listRequiredExports(role, replica))
    contract.check({ ...requiredExport, file: actualFileName(requiredExport.file, sources) });
  const warnings =
    diagnostics.length > 0 ? [] : submissionFiles.flatMap((source) => findWarnings(program, source, role));
  const notes = sources.notes.map((text) => ({ text }));
  return { diagnostics, contract: contract.problems, warnings: [...notes, ...warnings] };
}
