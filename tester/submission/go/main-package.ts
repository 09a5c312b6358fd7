/** Generates package main, which connects a submission's constructors to the simulator. */
import type { SubmittedFile } from "../taken";
import { ADDED } from "./course-files";
import type { GoClass, GoService } from "./service-table";

/** The kit's own files import a course package by this prefix plus its folder. */
export const COURSE_PREFIX = "course/";

/** The first line lets a file use generics, regardless of the version in go.mod. */
const HEAD = "//go:build go1.21\npackage main\n";

/** Builds the main file from the lines of an import block and the statements of `init`. */
export function mainFile(imports: readonly string[], init: string): SubmittedFile {
  return { name: ADDED, text: `${HEAD}import (${imports.join(";")})\nfunc init() {\n${init}\n}\nfunc main() {}\n` };
}

function pairsOf(names: Readonly<Record<string, string>>): string {
  const pairs = Object.entries(names).map((pair) => `{${pair.map((name) => JSON.stringify(name)).join(", ")}}`);
  return `labrpc.Pairs{${pairs.join(", ")}}`;
}

function classFile(name: string, each: GoClass, { declares }: Submitted): SubmittedFile {
  const file = `${name}-${ADDED}`;
  if ("source" in each) return { name: file, text: HEAD + each.source };
  const constructor = each.constructors.find((one) => declares(each.package, one)) ?? each.constructors.at(-1);
  return {
    name: file,
    text: `${HEAD}import it "${COURSE_PREFIX}${each.package}"\nvar new${name} = it.${constructor}\n`,
  };
}

interface Submitted {
  /** Whether the submission's package in a folder declares a name. */
  declares: (folder: string, name: string) => boolean;
  /** Whether the submission's edition of the course runs all servers in one process. */
  serversShareGlobals: boolean;
}

/** Returns the files of package main, which create the service's servers and clients with the submission's constructors. */
export function serviceFiles({ classes, receiver, methods, fields }: GoService, submitted: Submitted): SubmittedFile[] {
  const constructors = Object.keys(classes).map((name) => `{Class: "${name}", Function: new${name}}`);
  const init = `labrpc.Names.Receiver = ${JSON.stringify(receiver)}
labrpc.Names.Methods, labrpc.Names.Fields = ${pairsOf(methods)}, ${pairsOf(fields)}
service.ServersShareGlobals = ${submitted.serversShareGlobals}
service.Run([]service.Constructor{${constructors.join(", ")}}, func(self service.Node) []any {
  tester.MaxRaftState = self.Limit
  return []any{service.Peers(), tester.Tgid(self.Group), tester.RaftlabPersister(), self.Me, self.Limit}
})`;
  return [
    ...Object.entries(classes).map(([name, each]) => classFile(name, each, submitted)),
    mainFile(['"raftlab/labrpc"', '"raftlab/service"', `tester "${COURSE_PREFIX}tester1"`], init),
  ];
}
