import { blake3 } from "@noble/hashes/blake3.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import type { Randomness } from "../sim/random";
import type { EventOf, JsonText, NodeId } from "../trace/event";
import type { Server } from "./server";
import { getOrInsert } from "../../base/get-or-insert";
import { sumBy } from "../../base/sum";

/** The maximum random delay between applying an entry and giving Raft the snapshot that ends with it. */
const SNAPSHOT_WITHIN_US = 5_000;

const BASE64 = /[A-Za-z0-9+/]{24,}/g;

/** A snapshot grows by the size of each command that is longer than this. */
const LARGE_CHARS = 50_000;

export interface SnapshotterHost {
  randomness: Randomness;
  nowUs(): number;
  /** Runs `action` after a delay, unless the server has crashed in the meantime or is paused. */
  later(server: Server, delayUs: number, action: () => Promise<void>): void;
  snapshot(id: NodeId, index: number, text: string): Promise<void>;
}

/**
 * The service that the tester runs above Raft in Lab 2D. Its state is the list of applied commands, and a snapshot is a
 * string derived from that list. Each index has exactly one snapshot, because all servers apply the same commands (Raft
 * §7).
 */
export class Snapshotter {
  /** The command that was applied first at each index. */
  private readonly log: JsonText[] = [];
  /** Maps each snapshot to the last index that it covers. */
  private readonly indices = new Map<string, number>();
  /** The snapshots that have been made, by their last index. */
  private readonly texts = new Map<number, string>();
  /** A digest of each prefix of the log. */
  private readonly digests: string[] = [""];
  /** For each server with a slow service, the time at which its latest delayed snapshot is due. */
  private readonly lateUntilUs = new Map<NodeId, number>();

  constructor(
    /** Each server gets a snapshot at every index that is a multiple of this number. */
    readonly every: number,
    private readonly host: SnapshotterHost,
    /** The minimum length of a snapshot. */
    private readonly bytes = 0,
    /** Whether a Raft may add its own data to a snapshot. */
    private readonly mayBeWrapped = false,
  ) {}

  /** Restores the commands and snapshots from before a power cut. */
  inherit(served: readonly EventOf<"apply" | "snapshot">[]): void {
    for (const event of served) {
      if (event.kind === "snapshot") this.indices.set(event.snapshot, event.index);
      else if (this.log.length === event.index - 1) this.log.push(event.command);
    }
  }

  /**
   * Returns the last index that a snapshot covers. Throws for an unknown snapshot, which a law should have rejected.
   */
  indexOf(snapshot: string): number {
    const index = this.indices.get(this.unwrap(snapshot));
    if (index === undefined) throw new Error(`${JSON.stringify(snapshot)} isn't a snapshot that the tester made`);
    return index;
  }

  /**
   * Returns the service's snapshot inside what a Raft saved or delivered, as text or in base64. Without one, returns
   * `text`.
   */
  unwrap(text: string): string {
    if (!this.mayBeWrapped || this.indices.has(text)) return text;
    const decoded = (text.match(BASE64) ?? []).map((digits) =>
      atob(digits.length % 4 === 1 ? digits.slice(0, -1) : digits),
    );
    const all = [text, ...decoded].join("\n");
    return [...this.indices.keys()].reverse().find((snapshot) => all.includes(snapshot)) ?? text;
  }

  commandAt(index: number): JsonText | undefined {
    return this.log[index - 1];
  }

  recordApply(server: Server, index: number, command: JsonText): void {
    if (this.log.length === index - 1) this.log.push(command);
    const { host } = this;
    if (server.slowUntilUs > host.nowUs()) return this.giveLateSnapshot(server, index);
    if (index % this.every !== 0) return;
    const delayUs = host.randomness
      .stream("snapshot", server.id, server.incarnation, index)
      .int(0, SNAPSHOT_WITHIN_US - 1);
    host.later(server, delayUs, async () => {
      // Skip the snapshot if one from the leader has covered this index in the meantime.
      if (server.restored < index) await host.snapshot(server.id, index, this.snapshotText(index));
    });
  }

  /**
   * Models a slow service: it snapshots at the first entry of the slow period, but calls Raft only when that period
   * ends.
   */
  private giveLateSnapshot(server: Server, index: number): void {
    const { host } = this;
    const { id, slowUntilUs } = server;
    if (this.lateUntilUs.get(id) === slowUntilUs) return;
    this.lateUntilUs.set(id, slowUntilUs);
    host.later(server, slowUntilUs - host.nowUs(), () => host.snapshot(id, index, this.snapshotText(index)));
  }

  /** Gives a server's Raft a snapshot up to `index` now, outside the regular interval. */
  async giveSnapshot({ id, applied, restored }: Readonly<Server>, index = applied): Promise<void> {
    if (index > restored && index <= applied) await this.host.snapshot(id, index, this.snapshotText(index));
  }

  snapshotText(index: number): string {
    return getOrInsert(this.texts, index, () => this.makeSnapshot(index));
  }

  private makeSnapshot(index: number): string {
    for (let i = this.digests.length; i <= index; i++) {
      this.digests.push(digestOf(`${this.digests[i - 1]} ${this.log[i - 1]}`));
    }
    const text = padWithCopies(`entries 1 to ${index}: ${this.digests[index]}`, this.bytes + this.growthUpTo(index));
    this.indices.set(text, index);
    return text;
  }

  private growthUpTo(index: number): number {
    return sumBy(this.log.slice(0, index), ({ length }) => (length > LARGE_CHARS ? length : 0));
  }
}

/** What stands before each copy in a padded snapshot. It grows on demand. */
const numbering = [""];

/** Pads `text` to `bytes` with numbered copies of itself, so that no two chunks of the result are equal. */
function padWithCopies(text: string, bytes: number): string {
  let copies = 1;
  for (let length = text.length; length < bytes; copies++)
    length += (numbering[copies] ??= `, ${copies}. `).length + text.length;
  return numbering.slice(0, copies).concat("").join(text);
}

/** Returns an 8-digit hex digest, which is enough to distinguish the prefixes of one run's log. */
function digestOf(text: string): string {
  return bytesToHex(blake3(utf8ToBytes(text), { dkLen: 4 }));
}
