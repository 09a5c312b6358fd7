/**
 * Disguises a bank program without changing its behavior. It removes the comments, which would give away the bug, and
 * renames and reorders the methods, so that two students can't find their bugs by diffing their programs.
 */
import * as estree from "prettier/plugins/estree";
import * as typescript from "prettier/plugins/typescript";
import { format } from "prettier/standalone";
import * as ts from "typescript";

/** Returns a random integer from 0 to `below` - 1. */
export type Draw = (below: number) => number;

/**
 * Each row is a private name from the reference and its synonyms. These names never appear in messages or saved state.
 */
const NAMES: readonly (readonly string[])[] = [
  ["advanceCommitIndex", "commitWhatIsStored", "moveCommitIndex"],
  ["apply", "applyCommitted", "handUp"],
  ["askForVote", "requestVoteFrom", "canvass"],
  ["becomeFollower", "stepDown", "follow"],
  ["becomeLeader", "lead", "takeOffice"],
  ["electionTimer", "timeout", "patience"],
  ["entriesFrom", "entriesSince", "tailFrom"],
  ["entryAt", "getEntry", "entryOf"],
  ["firstIndexOfConflict", "conflictStart", "whereToRetry"],
  ["free", "canVote", "hasVoteLeft"],
  ["heartbeat", "beat", "sendHeartbeats"],
  ["heartbeatTimer", "beatTimer", "nextBeat"],
  ["heeds", "acceptsLeader", "hearLeader"],
  ["isMajority", "isQuorum", "isMoreThanHalf"],
  ["isUpToDate", "hasGoodLog", "isLogRecent"],
  ["killed", "isDead", "stopped"],
  ["lastNewIndex", "lastReceived", "newestSent"],
  ["matches", "agreesAt", "hasEntry"],
  ["others", "otherServers", "everyoneElse"],
  ["peer", "server", "id"],
  ["persist", "saveState", "writeDown"],
  ["readPersist", "restore", "loadState"],
  ["replicate", "sendEntries", "bringUpToDate"],
  ["replicateToAll", "sendToAll", "broadcast"],
  ["resetElectionTimer", "restartTimer", "waitForLeader"],
  ["role", "state", "position"],
  ["sendSnapshot", "shipSnapshot", "installAt"],
  ["startElection", "campaign", "runForLeader"],
  ["store", "appendNew", "takeEntries"],
  ["termAt", "termOf", "getTerm"],
  ["votes", "granted", "supporters"],
];

/** Replaces names with random synonyms, unless the program already uses the synonym. */
function renamed(text: string, draw: Draw): string {
  const source = ts.createSourceFile("raft.ts", text, ts.ScriptTarget.ES2022, true);
  const found: ts.Identifier[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isIdentifier(node)) found.push(node);
    node.forEachChild(visit);
  };
  visit(source);
  const used = new Set(found.map((each) => each.text));
  // Every row consumes a random number, so that a name that the program doesn't use has no effect on the other choices.
  const names = new Map(NAMES.map((row) => [row[0], row[draw(row.length)]]));
  return found.reduceRight((now, each) => {
    const name = names.get(each.text);
    if (name === undefined || used.has(name)) return now;
    return `${now.slice(0, each.getStart())}${name}${now.slice(each.end)}`;
  }, text);
}

function shuffled<T>(items: readonly T[], draw: Draw): T[] {
  const left = [...items];
  return items.map(() => left.splice(draw(left.length), 1)[0]);
}

/**
 * Removes the comments and reorders each class: fields first, then the constructor, then the methods in random order.
 */
function reordered(text: string, draw: Draw): string {
  const source = ts.createSourceFile("raft.ts", text, ts.ScriptTarget.ES2022, true);
  const printer = ts.createPrinter({ removeComments: true });
  const print = (node: ts.Node): string => printer.printNode(ts.EmitHint.Unspecified, node, source);
  const parts = source.statements.map((statement) => {
    if (!ts.isClassDeclaration(statement)) return print(statement);
    const methods = statement.members.filter(ts.isMethodDeclaration);
    const fields = statement.members.filter(ts.isPropertyDeclaration);
    const rest = statement.members.filter((each) => !ts.isMethodDeclaration(each) && !ts.isPropertyDeclaration(each));
    const empty = print(emptied(statement));
    const body = [fields.map(print).join("\n"), ...[...rest, ...shuffled(methods, draw)].map(print)].join("\n\n");
    return `${empty.slice(0, empty.lastIndexOf("}"))}\n${body}\n}`;
  });
  return parts.join("\n\n");
}

function emptied(declaration: ts.ClassDeclaration): ts.ClassDeclaration {
  const { modifiers, name, typeParameters, heritageClauses } = declaration;
  return ts.factory.updateClassDeclaration(declaration, modifiers, name, typeParameters, heritageClauses, []);
}

export async function disguised(text: string, draw: Draw): Promise<string> {
  return format(reordered(renamed(text, draw), draw), {
    parser: "typescript",
    plugins: [estree, typescript],
    printWidth: 100,
  });
}
