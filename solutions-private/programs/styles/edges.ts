/** Where a style takes hold of the reference: at what goes to the disk, and at what goes to other servers. */
import type { Change } from "../change";

const CLASS = `/** Raft by Figure 2. Log positions are the paper's: the first entry has index 1. */\n`;

/** Code that stands before the class. */
export function beforeClass(code: string): Change {
  return { find: CLASS, replace: `${code.trim()}\n\n${CLASS}` };
}

/** Members of the class. */
export function members(code: string): Change {
  const find = `  // ---- small things ----\n`;
  return { find, replace: `${code.trimEnd().replace(/^\n/, "")}\n\n${find}` };
}

/** What stands on the disk, as two functions: of the reference's fields, and back to them. Each is an object literal. */
export interface DiskForm {
  /** Of `currentTerm`, `votedFor`, `log`, `lastIncludedIndex` and `lastIncludedTerm`. */
  written: string;
  /** Of `kept`, what was written. */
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

/** `code` has `toDisk` and `fromDisk`, from text to text. */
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

/** The three calls of the reference go through a method `ask`, which `code` has. */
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

/**
 * Messages of another form. `code` has `sent` and `received`, which turn arguments and replies into what travels, and
 * back.
 */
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
