/** Finds every global, module and member that a submission's types declare, in V8 and in QuickJS. */
import { join } from "node:path";
import ts from "typescript";
import { kitRoot } from "../../base/kit-root";
import { loadInQuickJS } from "../../run/quickjs";
import { optionsFor } from "../../submission/type-check/type-errors";
import { printedIn, programOf, raftWith } from "./lone-server.fixture";
import { NODE_SPECIFIERS } from "./node-modules/names";
import { LoadedProgram } from "./realm";

/** ES5's library declares these, and the type check refuses them by name. */
const REFUSED = ["Intl", "eval"];

/** A value of each type that has members which no global's prototype has. */
const SAMPLES: Readonly<Record<string, string>> = {
  AggregateError: "new AggregateError([])",
  AssertionError: "new m0.AssertionError({ message: '' })",
  AsyncGenerator: "(async function* () {})()",
  DOMException: "new DOMException()",
  Generator: "(function* () {})()",
  Iterator: "[].values()",
  // The members of a timer's handle are declared on numbers.
  Number: "new Proxy({}, { has: (_, key) => key in Number.prototype || key in setTimeout(Object) })",
  RegExp: "/a/",
  SuppressedError: "new SuppressedError(1, 2)",
  TextDecoder: "new TextDecoder()",
};

const GLOBALS_FILE = join(kitRoot(), "tester", "realm", "globals.d.ts");
const program = ts.createProgram([GLOBALS_FILE], { ...optionsFor(kitRoot()), skipLibCheck: false });
const checker = program.getTypeChecker();

/** Returns an expression for each required member's key. */
function keysOf(type: ts.Type): string[] {
  const required = checker.getPropertiesOfType(type).filter(({ flags }) => !(flags & ts.SymbolFlags.Optional));
  return required
    .filter(({ name }) => name !== "prototype")
    .map(({ name }) => /^__@(\w+)@/.exec(name)?.[1].replace(/^/, "Symbol.") ?? JSON.stringify(name));
}

const check = (label: string, holder: string, keys: string[]): string[] =>
  keys.map((key) => `find(${JSON.stringify(`${label}[${key}]`)}, () => ${holder}, () => ${key});`);

/** Returns the checks of a value's members, of their members in turn, and of its instances' members. */
function checksOf(name: string, path: string, type: ts.Type, depth = 0): string[] {
  const prototype = type.getProperty("prototype");
  const instance = prototype && checker.getTypeOfSymbol(prototype);
  const members =
    depth > 0 ? [] : checker.getPropertiesOfType(type).filter((each) => /^(?!prototype)\w+$/.test(each.name));
  return [
    ...(type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection) ? check(path, path, keysOf(type)) : []),
    ...(instance ? check(`a ${name}`, SAMPLES[name] ?? `${path}.prototype`, keysOf(instance)) : []),
    ...members.flatMap((each) => checksOf(each.name, `${path}.${each.name}`, checker.getTypeOfSymbol(each), depth + 1)),
  ];
}

function listChecks(): string[] {
  const source = program.getSourceFile(GLOBALS_FILE)!;
  const globals = checker
    .getSymbolsInScope(source, ts.SymbolFlags.Value)
    .filter(({ name }) => /^\w+$/.test(name) && ![...REFUSED, "globalThis", "undefined"].includes(name));
  const types = checker.getSymbolsInScope(source, ts.SymbolFlags.Type);
  const modules = checker.getAmbientModules();
  return [
    ...globals.flatMap((each) => [
      `find("${each.name}", () => ({ it: ${each.name} }), () => "it");`,
      ...checksOf(each.name, each.name, checker.getTypeOfSymbol(each)),
    ]),
    ...["Generator", "AsyncGenerator"].flatMap((name) =>
      check(name, SAMPLES[name], keysOf(checker.getDeclaredTypeOfSymbol(types.find((each) => each.name === name)!))),
    ),
    ...NODE_SPECIFIERS.flatMap((specifier, i) => {
      const module = modules.find(({ name }) => name === `"${specifier}"`)!;
      const assigned = module.exports!.get(ts.InternalSymbolName.ExportEquals);
      return checksOf(specifier, `m${i}`, checker.getTypeOfSymbol(assigned ?? module));
    }),
  ];
}

test("the declarations have no errors, and declare exactly the modules that the compiler supplies", () => {
  const ours = program.getSourceFiles().filter((each) => !program.isSourceFileDefaultLibrary(each));
  expect(ours.flatMap((each) => program.getSemanticDiagnostics(each)).map((each) => each.messageText)).toEqual([]);
  const declared = checker.getAmbientModules().map(({ name }) => name.slice(1, -1));
  expect(declared.sort()).toEqual([...NODE_SPECIFIERS].sort());
});

test("both engines have all that is declared", async () => {
  const checks = listChecks();
  expect(checks.length).toBeGreaterThan(1_400);
  const top = `${NODE_SPECIFIERS.map((name, i) => `import m${i} from "${name}";`).join("")}
    function find(label, holder, key) {
      try { if (key() in Object(holder())) return; } catch {}
      console.log(label);
    }
    ${checks.join("\n")}
    find("a missing member", () => Math, () => "missing");`;
  const compiled = await programOf({ "raft.ts": raftWith("", top) });
  expect(await printedIn(new LoadedProgram(compiled).realm())).toEqual(["a missing member"]);
  expect(await printedIn((await loadInQuickJS(compiled)).realm())).toEqual(["a missing member"]);
});
