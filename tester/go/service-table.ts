/**
 * Adapts a lab's table of its Go service to one submission.
 *
 * The checks of Labs 1, 4 and 5 expect the message names of the kit's TypeScript starter, but MIT's handouts use other
 * names. So each service has a table of its Go constructors, methods and fields, in labs/shared/go/. `labrpc`
 * translates the listed names, so scenarios can hold and repeat messages as they do for TypeScript.
 *
 * The clients that drive a test are Go source in that table, so they are bundled and hashed with the lab. Constructors
 * get their arguments by type, because the editions differ in their order and number.
 *
 * MIT's handouts for these labs leave much to students. So their runs in Go are marked `hasOwnMessages`, and laws that
 * rely on the kit's handout stay silent or judge by results. The mark follows from the submission and not from the
 * scope, because a scope never changes a run.
 */
import type { GoService } from "../submission/language-list";
import type { GoFileSummary } from "./file-summary";

/**
 * Returns the table with the submission's own names for the RPCs in `table.steps`, which students may rename. Each is
 * found by a keyword in a handler's name or request type. If one isn't found, returns the reason instead, which
 * completes the sentence "raftlab …".
 */
export function withOwnMethods(
  table: GoService,
  filesIn: (folder: string) => readonly GoFileSummary[],
): GoService | string {
  if (table.steps === undefined) return table;
  const files = filesIn(table.steps.package);
  const handlers = files.flatMap(({ functions }) => functions).filter(({ request }) => request !== "");
  // A package without handlers is unfinished, and fails the tests.
  if (handlers.length === 0) return table;
  // A handler counts as called if its name ends a string literal, as in `Call("KVServer.Freeze", …)`.
  const isCalled = (name: string): boolean => files.some(({ text }) => text.includes(`${name.split(".")[1]}"`));
  const methods = { ...table.methods };
  for (const [method, word] of Object.entries(table.steps.words)) {
    const handlersMatching = (key: "name" | "request"): string[] =>
      handlers.filter((each) => each[key].toLowerCase().includes(word)).map(({ name }) => name);
    const usual = `${table.receiver}.${method}`;
    // The candidates, best first.
    const found = [
      ...handlersMatching("name").filter((name) => name === usual),
      ...handlersMatching("name"),
      ...handlersMatching("request"),
    ];
    const own = found.find(isCalled) ?? found.at(0);
    if (own === undefined)
      return `finds no RPC like ${usual} in ${table.steps.package}, which its tests delay and drop`;
    if (own === usual) continue;
    methods[own] = methods[method];
    delete methods[method];
  }
  return { ...table, methods };
}

export function optionalClassesOf({ classes }: GoService): string[] {
  return Object.keys(classes).filter((name) => "isOptional" in classes[name]);
}

export function withoutClasses(table: GoService, names: readonly string[]): GoService {
  return {
    ...table,
    classes: Object.fromEntries(Object.entries(table.classes).filter(([name]) => !names.includes(name))),
  };
}
