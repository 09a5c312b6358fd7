import { blake3 } from "@noble/hashes/blake3";
import { bytesToHex } from "@noble/hashes/utils";
import type { Randomness } from "../sim/random";
import type { JsonText, NodeId } from "../trace/event";
import type { StateMachine } from "./host";
import type { Server } from "./server";

/** A snapshot is handed down up to this long after the entry that is due for it was applied, drawn, µs. */
const SNAPSHOT_WITHIN_US = 5_000;

/** What the snapshotter may do. */
export interface Below {
  randomness: Randomness;
  /** Does something after a while, unless that very incarnation has ended or stands still by then. */
  later(server: Server, delayUs: number, action: () => Promise<void>): void;
  /** Hands a snapshot down to a server's Raft. */
  snapshot(id: NodeId, index: number, text: string): Promise<void>;
}

/**
 * The service of lab 2d. Its state is what has been applied so far, its snapshot a text that says so: of one index
 * there is one text, as all servers apply the same there (Raft §7).
 */
export class Snapshotter implements StateMachine {
  /** What was applied at each index, by whoever was first. */
  private readonly log: JsonText[] = [];
  /** Of every text that has been made, the last entry that it covers. */
  private readonly indices = new Map<string, number>();
  /** Of each prefix of the log a number that depends on all of it. */
  private readonly digests: string[] = [""];

  constructor(
    /** A server is handed a snapshot at each multiple of this. */
    private readonly every: number,
    private readonly below: Below,
    /** Length of each text; 0 for no more than it has to say. */
    private readonly bytes = 0,
  ) {}

  /** @throws Error for a text that no snapshot has: the disk holds only what a law has let pass */
  indexOf(snapshot: string): number {
    const index = this.indices.get(snapshot);
    if (index === undefined) throw new Error(`no snapshot reads ${JSON.stringify(snapshot)}`);
    return index;
  }

  /** What was applied at an index that has been applied by someone, as JSON. */
  commandAt(index: number): JsonText | undefined {
    return this.log[index - 1];
  }

  applied(server: Server, index: number, command: JsonText): void {
    if (this.log.length === index - 1) this.log.push(command);
    if (index % this.every !== 0) return;
    const { below } = this;
    const delayUs = below.randomness
      .stream("snapshot", server.id, server.incarnation, index)
      .int(0, SNAPSHOT_WITHIN_US - 1);
    below.later(server, delayUs, async () => {
      // One that has come from the leader meanwhile covers it.
      if (server.restored < index) await below.snapshot(server.id, index, this.textOf(index));
    });
  }

  /** Hands a snapshot of what a server has applied up to an index down to its Raft, due or not. */
  async handDown({ id, applied, restored }: Readonly<Server>, index = applied): Promise<void> {
    if (index > restored && index <= applied) await this.below.snapshot(id, index, this.textOf(index));
  }

  private textOf(index: number): string {
    for (let i = this.digests.length; i <= index; i++) {
      this.digests.push(digestOf(`${this.digests[i - 1]} ${this.log[i - 1]}`));
    }
    const text = filled(`entries 1 to ${index}: ${this.digests[index]}`, this.bytes);
    this.indices.set(text, index);
    return text;
  }
}

/** Repeats a text with the number of each repetition, so that no two parts of the whole are alike. */
function filled(text: string, bytes: number): string {
  const parts = [text];
  for (let length = text.length; length < bytes; length += parts.at(-1)!.length)
    parts.push(`, ${parts.length}. ${text}`);
  return parts.join("");
}

/** Eight hexadecimal digits: enough that no two prefixes of a run's log are confused. */
function digestOf(text: string): string {
  return bytesToHex(blake3(text, { dkLen: 4 }));
}
