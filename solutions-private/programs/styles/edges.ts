/** Helpers that change how the reference formats its saved state and its messages. */
import type { Change } from "../change";

const CLASS = `/** Raft as specified in Figure 2. As in the paper, the first log entry has index 1. */\n`;

/** Inserts code before the class. */
export function beforeClass(code: string): Change {
  return { find: CLASS, replace: `${code.trim()}\n\n${CLASS}` };
}

/** Adds members to the class. */
export function members(code: string): Change {
  const find = `  // ---- helpers ----\n`;
  return { find, replace: `${code.trimEnd().replace(/^\n/, "")}\n\n${find}` };
}

/** A disk format, as two object literals that convert from the reference's fields and back. */
export interface DiskForm {
  /** An expression in terms of `currentTerm`, `votedFor`, `log`, `lastIncludedIndex` and `lastIncludedTerm`. */
  written: string;
  /** An expression in terms of `kept`, the value that was written. */
  readBack: string;
}

export function onDisk({ written, readBack }: DiskForm): Change[] {
  return diskText(`
interface State {
  currentTerm: number;
  votedFor: number | null;
  log: LogEntry[];
  lastIncludedIndex: number;
  lastIncludedTerm: number;
}

function toDisk(state: string): string {
  const { currentTerm, votedFor, log, lastIncludedIndex, lastIncludedTerm } = JSON.parse(state) as State;
  return JSON.stringify(${written});
}

function fromDisk(text: string): string {
  const kept = JSON.parse(text);
  return JSON.stringify(${readBack});
}`);
}

/** Changes the encoding on disk. `code` must define the string functions `toDisk` and `fromDisk`. */
export function diskText(code: string): Change[] {
  return [
    beforeClass(code),
    { find: `this.persister.save(state, snapshot);`, replace: `this.persister.save(toDisk(state), snapshot);` },
    {
      find: `    const state = this.persister.readRaftState();\n    if (state === undefined) return;`,
      replace: `    const kept = this.persister.readRaftState();\n    if (kept === undefined) return;\n    const state = fromDisk(kept);`,
    },
  ];
}

/** Routes the reference's three RPCs through a method `ask`, which `code` must define. */
export function throughAsk(code: string): Change[] {
  const call = (method: string, reply: string): Change => ({
    find: `(await this.peers[peer].call("Raft.${method}", args)) as ${reply} | undefined;`,
    replace: `await this.ask<${reply}>(peer, "${method}", args);`,
  });
  return [
    call("requestVote", "RequestVoteReply"),
    call("appendEntries", "AppendEntriesReply"),
    call("installSnapshot", "InstallSnapshotReply"),
    members(code),
  ];
}

/** Changes the wire format. `code` must define `sent` and `received`, which encode and decode arguments and replies. */
export function onWire(code: string): Change[] {
  const handler = (method: string, types: string): Change => {
    const name = `${method[0].toUpperCase()}${method.slice(1)}`;
    const head = `(args: ${types}Args): ${types}Reply {\n`;
    return {
      find: `  ${method}${head}`,
      replace: `  ${method}${head}    return toWire(this.on${name}(fromWire(args)));\n  }\n\n  private on${name}${head}`,
    };
  };
  return [
    beforeClass(`
type Message = Record<string, any>;
${code}
function toWire<T>(message: T): T {
  return message === undefined || message === null ? message : (sent(message) as T);
}

function fromWire<T>(message: T): T {
  return message === undefined || message === null ? message : (received(message) as T);
}`),
    ...throughAsk(`
  private async ask<R>(peer: number, method: string, args: object): Promise<R | undefined> {
    return fromWire((await this.peers[peer].call(\`Raft.\${method}\`, toWire(args))) as R | undefined);
  }`),
    handler("requestVote", "RequestVote"),
    handler("appendEntries", "AppendEntries"),
    handler("installSnapshot", "InstallSnapshot"),
  ];
}
