import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { getOrInsert } from "../../../tester/base/get-or-insert";
import { OUTPUTS } from "../../../tester/base/outputs";
import { collectReadings } from "../../../tester/build/handout/readings";
import { collectSiteData } from "../../../tester/build/site";
import { buildRelease } from "../../../tester/build/course-sources/release";
import { collectImportClosure } from "../../../tester/build/sources";
import { kitRoot } from "../../../tester/base/kit-root";
import { collectReadableFiles } from "../../../tester/build/handout/contents";
import { allMutants, sourcesOf } from "../../programs/bank";
import { stepPrograms } from "../../programs/steps/steps";
import { LeakSearch, SAME_SHAPE, tokensOf, type Leak, type FileText } from "./search";
import { secrets } from "./secrets";

/** Search hits that aren't leaks, each with its reason. */
const ALLOWED: readonly { path: string; excerpt: string; because: string }[] = [
  {
    path: "tester/engine/net/calls.ts",
    excerpt: "lastRequest",
    because: "numbers the messages of the simulated network; what the reference calls so has to do with clients",
  },
  {
    path: "tester/engine/cluster/clerk.ts",
    excerpt: "key , value",
    because: "put and append have the interface's signatures, and only pass their arguments on",
  },
  {
    path: "tester/playground/page/suite-worker.ts",
    excerpt: "private readonly assets",
    because: "a list and a constructor with a callback have the same shape in any class",
  },
  {
    path: "tester/live/remote/remote-process.ts",
    excerpt: "private readonly onOutput",
    because: "a constructor with a callback has the same shape in any class",
  },
  {
    path: "tester/explain/raft/parsing/evidence.ts",
    excerpt: "private readonly contexts",
    because: "two maps before a constructor have the same shape in any class",
  },
];

const all = secrets();
const search = new LeakSearch(all);
const release = buildRelease(kitRoot());
const handout: FileText[] = [...collectReadableFiles(release, { packed: false })].map(([path, bytes]) => ({
  path,
  text: bytes.toString("utf8"),
}));
const reference = all.programs.find(({ path }) => path.endsWith("reference/raft.ts"))!.text;

function isAllowed({ path, excerpt }: Leak): boolean {
  return ALLOWED.some((each) => each.path === path && excerpt.includes(each.excerpt));
}

const searched = new Map<string, Leak[]>();

/**
 * Returns the leaks that aren't allowed. The handout and the playground share most files, so each is searched only
 * once.
 */
function leaksIn(files: readonly FileText[]): Leak[] {
  const found = files.flatMap((file) => {
    const key = `${file.path}\0${file.text}`;
    if (!searched.has(key)) searched.set(key, search.find([file]));
    return searched.get(key)!;
  });
  return found.filter((leak) => !isAllowed(leak));
}

/** Returns the kinds of leak that are found when `text` is added to a page for students. */
function planted(text: string): Leak["kind"][] {
  const page = handout.find(({ path }) => path === "tester/run/simulation.ts")!;
  return [...new Set(search.find([{ path: page.path, text: `${page.text}\n${text}\n` }]).map(({ kind }) => kind))];
}

/** Returns the source text of a program's methods. */
function methodsOf(program: string): { name: string; text: string }[] {
  const methods: { name: string; text: string }[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isMethodDeclaration(node) || ts.isConstructorDeclaration(node))
      methods.push({ name: node.name?.getText() ?? "constructor", text: node.getText() });
    else ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile("program.ts", program, ts.ScriptTarget.Latest, true));
  return methods;
}

/** Returns the code on one line with every identifier renamed, including built-in and interface names. */
function renamed(code: string): string {
  const names = new Map<string, string>();
  const nameOf = (name: string): string => getOrInsert(names, name, () => `n${names.size}`);
  return tokensOf(code)
    .map(({ kind, text }) => (kind === ts.SyntaxKind.Identifier ? nameOf(text) : text))
    .join(" ");
}

test("the handout has no code, line, name or checksum from the solutions", () => {
  expect(handout.length).toBeGreaterThan(200);
  expect(leaksIn(handout)).toEqual([]);
});

test("nothing from the solutions is in the playground", () => {
  const entries = ["playground.js", "playground-worker.js"] as const;
  const sources = collectImportClosure(
    kitRoot(),
    entries.map((name) => OUTPUTS[name].entry),
  );
  const texts = [...sources].map((path) => ({ path, text: readFileSync(join(kitRoot(), path), "utf8") }));
  const { files, starters, examples, scenes } = collectSiteData(release, collectReadings(release));
  const given = [files, ...Object.values(starters), { scenes: JSON.stringify(scenes) }];
  const read = given.flatMap((each) => Object.entries(each)).map(([path, text]) => ({ path, text }));
  expect(examples).toEqual({});
  expect(texts.length).toBeGreaterThan(200);
  expect(leaksIn([...texts, ...read])).toEqual([]);
});

test("the files that students read and edit cause no false alarm", () => {
  const read = handout.filter(({ path }) => /^(starter|labs|docs)\//.test(path));
  expect(read.length).toBeGreaterThan(20);
  expect(search.find(read)).toEqual([]);
});

test("every allowed match still exists", () => {
  const stale = ALLOWED.filter(({ path, excerpt }) => {
    const page = [{ path, text: readFileSync(join(kitRoot(), path), "utf8") }];
    return !search.find(page).some((leak) => leak.excerpt.includes(excerpt));
  });
  expect(stale).toEqual([]);
});

describe("a planted leak is found", () => {
  const code = methodsOf(reference).find(({ name }) => name === "appendEntries")!.text;

  test("unless nothing was planted", () => expect(planted("")).toEqual([]));
  test("a method of the reference", () => expect(planted(code)).toEqual(expect.arrayContaining(["code", "line"])));
  test("on one line", () => expect(planted(code.replace(/\s+/g, " "))).toContain("code"));
  test("in a comment", () => expect(planted(code.replace(/^/gm, "// "))).toContain("code"));
  test("in a string literal", () => expect(planted(`const s = ${JSON.stringify(code)};`)).toContain("code"));
  test("in base64", () => expect(planted(Buffer.from(reference).toString("base64"))).toContain("code"));
  test("in base64 wrapped at 76 columns", () =>
    expect(planted(Buffer.from(reference).toString("base64").replace(/.{76}/g, "$&\n"))).toContain("code"));
  test("in hex", () => expect(planted(Buffer.from(reference).toString("hex"))).toContain("code"));
  test("a helper's name", () => expect(planted("// see resetElectionTimer")).toEqual(["word"]));
  test("a mutant's name", () => expect(planted(`// ${allMutants[0].name}`)).toEqual(["word"]));
  test("a mutant's bug description", () => expect(planted(` ${allMutants[0].sin}`)).toEqual(["line"]));
  test("a line that only a step's solution has", () => {
    const lines = sourcesOf(stepPrograms()[2].after)["raft.ts"].split("\n");
    expect(planted(lines.find((line) => line.includes("prevLogIndex: 0"))!)).toContain("line");
  });
  test("a checksum", () => expect(planted(createHash("sha256").update(reference).digest("hex"))).toEqual(["checksum"]));

  test("with renamed identifiers", () => expect(planted(renamed(code))).toEqual(["renamed code"]));
});

describe.each(["raft.ts", "server.ts", "client.ts"])("every method of the reference's %s is found", (file) => {
  const methods = methodsOf(all.programs.find(({ path }) => path.endsWith(`reference/${file}`))!.text);
  /** Shorter methods, such as `getState`, `kill` and `isMajority`, reveal no more than the paper does. */
  const telling = methods.filter(({ text }) => tokensOf(text).length >= SAME_SHAPE);
  const missed = (dress: (code: string) => string, kind: Leak["kind"]): string[] =>
    telling.filter(({ text }) => !planted(dress(text)).includes(kind)).map(({ name }) => name);

  test("more than half of the methods are checked", () => expect(telling.length).toBeGreaterThan(methods.length / 2));
  test("unchanged", () => expect(missed((text) => text, "code")).toEqual([]));
  test("with all names changed", () => expect(missed(renamed, "renamed code")).toEqual([]));
});

test("the search covers Lab 6's pages and its reference", () => {
  expect(handout.map(({ path }) => path)).toContain("labs/6a/README.md");
  const solution = readFileSync(join(kitRoot(), "solutions-private/members/reference/raft.ts"), "utf8");
  expect(planted(methodsOf(solution).find(({ name }) => name === "configurationAt")!.text)).not.toEqual([]);
});
