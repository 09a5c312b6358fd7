/**
 * Generates the Go source of package main for a submission's WebAssembly module. That package passes the submission's
 * constructors, such as `raft.Make`, to the kit's runtime (inside/realm/).
 */
import type { GoClass, GoService } from "../submission/language-list";
import type { SubmittedFile } from "../submission/file-selection";
import { KIT_FILE_SUFFIX } from "./course-files";
import { stripComments } from "./header";
import type { GoFileSummary } from "./file-summary";
import type { Skeleton } from "./skeletons/skeleton";

/** The kit's own files import a course package by this prefix plus its folder. */
export const COURSE_PREFIX = "course/";

/** The first line lets a file use generics, regardless of the version in go.mod. */
const HEAD = "//go:build go1.21\npackage main\n";

/** Builds the main file from the lines of an import block, the statements of `init`, and further declarations. */
function generateMainFile(imports: readonly string[], init: string, more = ""): SubmittedFile {
  return {
    name: KIT_FILE_SUFFIX,
    text: `${HEAD}import (${imports.join(";")})\nfunc init() {\n${init}\n}\nfunc main() {}\n${more}\n`,
  };
}

/** The submission's folders, keyed by the names under which the main file imports them. */
type ImportedFolders = Readonly<Record<string, string | undefined>>;

/** Builds the main file for Lab 2 or 3. `server` is an expression that creates a server from `boot`. */
function generateServerMain(
  skeleton: Skeleton,
  folders: ImportedFolders,
  server: string,
  statement: string,
): SubmittedFile {
  const submissionImports = Object.entries(folders).flatMap(([alias, folder]) =>
    folder ? `${alias} "submission/${folder}"` : [],
  );
  const { make, start, message, index } = skeleton.names;
  // The first statement only uses each import, because Go rejects an unused one.
  const init = `_, _, _ = raft.${make}, labrpc.Ends, codec.Encode
realm.Skeleton.Start, realm.Skeleton.Message, realm.Skeleton.Index = "${start}", "${message}", "${index}"
realm.Skeleton.AllowsNegativeTerms = ${skeleton.allows.includes("negative-terms")}
realm.Skeleton.InstallsAtOnce = ${skeleton.installsAtOnce === true}
realm.NewServer = func(boot realm.Boot) any { return ${server} }
${statement}`;
  return generateMainFile(
    ['"raftlab/codec"', '"raftlab/labrpc"', '"raftlab/realm"', ...submissionImports],
    init,
    skeleton.adapter,
  );
}

/** Returns the main file of Lab 2, given the files of the Raft package. */
export function generateRaftMain(
  skeleton: Skeleton,
  folders: ImportedFolders,
  raft: readonly GoFileSummary[],
): SubmittedFile {
  const { make } = skeleton.names;
  const isVariadic = raft.some(({ functions }) => functions.some((each) => each.name === make && each.isVariadic));
  const makeFunction = isVariadic ? `realm.Variadic(raft.${make})` : `raft.${make}`;
  // `disk` is the package that declares the persister. A skeleton without persistence has none.
  const persister = folders.disk === undefined ? "struct{}{}" : "disk.RaftlabPersister()";
  const needsInts =
    skeleton.allows.includes("int-commands") && raft.some(({ text }) => stripComments(text).includes(".(int)"));
  // A skeleton (a course's starter code) with another interface has an `adapter`: Go source that declares the
  // constructor `adapted`.
  const server = `realm.Raft(${skeleton.adapter === undefined ? makeFunction : "adapted"}, ${persister}, boot)`;
  const calls = raftCalls(`${skeleton.adapter === undefined ? `raft.${make}` : "adapted"}(nil, 0, ${persister}, nil)`);
  return generateServerMain(skeleton, folders, server, `codec.NumbersCommands = ${needsInts}\n${calls}`);
}

/** Returns calls like those of the course's tester. They never run, but the compiler checks their types. */
function raftCalls(raft: string): string {
  return `_ = func(command any) ([]int, bool) {
  index, term, isAccepted := ${raft}.Start(command)
  current, isLeader := ${raft}.GetState()
  return []int{index, term, current}, bool(isAccepted) && bool(isLeader)
}`;
}

const CLERK_CALLS = `_ = func(text string) string {
  kvraft.MakeClerk(nil).Put(text, text)
  kvraft.MakeClerk(nil).Append(text, text)
  return kvraft.MakeClerk(nil).Get(text)
}`;

/** Returns the main file of Lab 3. */
export function generateStoreMain(skeleton: Skeleton, folders: ImportedFolders): SubmittedFile {
  const server = "realm.KVServer(kvraft.StartKVServer(boot.Peers, boot.Me, disk.RaftlabPersister(), boot.Limit))";
  const clerk = "realm.NewClerk = func(ends []*labrpc.ClientEnd) any { return kvraft.MakeClerk(ends) }";
  return generateServerMain(skeleton, folders, server, `${clerk}\n${CLERK_CALLS}`);
}

function formatPairs(names: Readonly<Record<string, string>>): string {
  const pairs = Object.entries(names).map((pair) => `{${pair.map((name) => JSON.stringify(name)).join(", ")}}`);
  return `labrpc.Pairs{${pairs.join(", ")}}`;
}

/**
 * Returns the file that declares the constructor of one class of servers or clients. It is either the lab's own Go
 * source, or an alias of the first listed constructor that the submission declares.
 */
function generateClassFile(name: string, each: GoClass, { declares }: SubmittedCode): SubmittedFile {
  const file = `${name}-${KIT_FILE_SUFFIX}`;
  if ("source" in each) return { name: file, text: HEAD + each.source };
  const constructor = each.constructors.find((one) => declares(each.package, one)) ?? each.constructors.at(-1);
  return {
    name: file,
    text: `${HEAD}import it "${COURSE_PREFIX}${each.package}"\nvar new${name} = it.${constructor}\n`,
  };
}

interface SubmittedCode {
  /** Whether the submission's package in a folder declares a name. */
  declares: (folder: string, name: string) => boolean;
  /** Whether the submission's edition of the course runs all servers in one process. */
  serversShareGlobals: boolean;
}

/**
 * Returns the files of package main, which create the service's servers and clients with the submission's constructors.
 */
export function generateServiceFiles(
  { classes, receiver, methods, fields }: GoService,
  submitted: SubmittedCode,
): SubmittedFile[] {
  const constructors = Object.keys(classes).map((name) => `{Class: "${name}", Function: new${name}}`);
  const init = `labrpc.Names.Receiver = ${JSON.stringify(receiver)}
labrpc.Names.Methods, labrpc.Names.Fields = ${formatPairs(methods)}, ${formatPairs(fields)}
service.ServersShareGlobals = ${submitted.serversShareGlobals}
service.Run([]service.Constructor{${constructors.join(", ")}}, func(self service.Node) []any {
  tester.MaxRaftState = self.Limit
  return []any{service.Peers(), tester.Tgid(self.Group), tester.RaftlabPersister(), self.Me, self.Limit}
})`;
  return [
    ...Object.entries(classes).map(([name, each]) => generateClassFile(name, each, submitted)),
    generateMainFile(['"raftlab/labrpc"', '"raftlab/service"', `tester "${COURSE_PREFIX}tester1"`], init),
  ];
}
