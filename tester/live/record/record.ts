/**
 * Writes and reads the record of a run on real processes: an append-only file with one line for each event that a
 * process handled, including its effects.
 *
 * If a process is killed during an event, only the first of its effects count, and the number of the last save on disk
 * says how many. Any later effect that another node could have seen is a message, and messages may be lost anyway.
 */
import { appendFileSync, closeSync, existsSync, fstatSync, ftruncateSync, openSync } from "node:fs";
import { readAt, readPart } from "../../base/read-part";
import { sha256 } from "../../base/platform/sha256";
import { withFile } from "../../base/machine-error";
import { readJson } from "../../base/read-text";
import type { Effect, EventIn } from "../../engine/runtime/mailbox";
import type { Program } from "../../engine/runtime/program";
import type { EventData, NodeId } from "../../engine/trace/event";
import { restoreUndefined } from "../node-messages";
import { upgradeAction, upgradeEffect, upgradeProgram } from "./older-records";
import { TextChanges } from "./text-changes";

/** One event that a server or clerk handled, with all its effects. */
export interface RecordedTurn {
  kind: "turn";
  atUs: number;
  node: NodeId;
  event: EventIn;
  effects: Effect[];
  /** For a request, the RPC's ID: `<caller>.<incarnation>.<number>`. */
  call?: string | undefined;
  /** For a boot, the node's boot number. */
  incarnation?: number | undefined;
  /** The server's total number of saves after this event. */
  saves?: number | undefined;
  /**
   * If the process was killed during this event, the number of effects that happened. The reader sets it from a `cut`
   * line.
   */
  kept?: number | undefined;
}

/** An action of the tester or of the network. */
export interface RecordedAction {
  kind: "deed";
  atUs: number;
  happening: EventData;
  /** For a lost message, the RPC's ID. */
  call?: string | undefined;
}

/** Says that the process was killed during the previous event, and only its first `kept` effects happened. */
interface RecordedCut {
  kind: "cut";
  atUs: number;
  kept: number;
}

/** The first line of a merged record: the run's settings and its program. */
export interface RecordedHead {
  kind: "head";
  atUs: 0;
  format: "raftlab/live/1";
  facts: LiveFacts;
  program: Program;
}

/** The settings that a live cluster was started with. */
export interface LiveFacts {
  lab: string;
  /** The name of the scenario that drove the cluster, if any. */
  scenario?: string;
  servers: number;
  seed: number;
  /** In bytes, or -1 for no limit. */
  maxRaftState: number;
  /** The servers' machines, if the cluster spans several. */
  hosts?: string;
}

export type Recorded = RecordedTurn | RecordedAction;
/** The part of a head that is the same for all nodes of a run. */
export type RunHead = Pick<RecordedHead, "facts" | "program">;

type RecordLine = Recorded | RecordedCut | RecordedHead;

/**
 * The length of the hash at the start of each line. The hash covers that line and all earlier ones, so it reveals
 * tampering.
 */
const HASH_DIGITS = 16;
const FIRST_HASH = "0".repeat(HASH_DIGITS);

function nextHash(before: string, json: string): string {
  return sha256([before, json]).slice(0, HASH_DIGITS);
}

const CHUNK_BYTES = 1_048_576;
const NEW_LINE = 10;

/** Returns the last complete line, and the offset at which it ends. */
function lastLine(descriptor: number): { text: string; end: number } {
  const { size } = fstatSync(descriptor);
  for (let length = CHUNK_BYTES; ; length *= 4) {
    const from = Math.max(0, size - length);
    const tail = readAt(descriptor, from, size - from);
    const end = tail.lastIndexOf(NEW_LINE);
    const before = end <= 0 ? -1 : tail.lastIndexOf(NEW_LINE, end - 1);
    if (from > 0 && before < 0) continue;
    return { text: tail.toString("utf8", before + 1, Math.max(end, 0)), end: from + end + 1 };
  }
}

/** Returns the time of a record's last line, or 0 if it has none. The record may still be growing. */
export function readLastTime(file: string): number {
  const descriptor = openSync(file, "r");
  const { text } = lastLine(descriptor);
  closeSync(descriptor);
  return text === "" ? 0 : (JSON.parse(text.slice(HASH_DIGITS)) as RecordLine).atUs;
}

/**
 * Tracks each node's saved state since its latest boot, so that the record needs to store only what each save changed.
 */
class SavedTexts {
  private readonly nodes = new Map<NodeId, TextChanges>();

  of({ node, event }: RecordedTurn): TextChanges {
    if (event[0] === "boot" || !this.nodes.has(node)) this.nodes.set(node, new TextChanges());
    return this.nodes.get(node)!;
  }
}

/** Appends to a record. An appended line survives even if the process is killed right afterward. */
export class RecordWriter {
  private readonly texts = new SavedTexts();
  private readonly descriptor: number;
  private hash = FIRST_HASH;
  /** The last line that the previous process wrote. */
  readonly last: RecordLine | undefined;

  /** Opens a record for appending. It drops a partial last line, whose event can't have had any effects yet. */
  constructor(private readonly file: string) {
    this.descriptor = withFile(file, () => openSync(file, "a+"));
    const { text, end } = lastLine(this.descriptor);
    ftruncateSync(this.descriptor, end);
    if (text === "") return;
    this.hash = text.slice(0, HASH_DIGITS);
    this.last = JSON.parse(text.slice(HASH_DIGITS)) as RecordLine;
  }

  append(line: RecordLine): void {
    const json = JSON.stringify(
      line.kind === "turn" ? { ...line, effects: this.texts.of(line).pack(line.effects) } : line,
    );
    this.hash = nextHash(this.hash, json);
    withFile(this.file, () => appendFileSync(this.descriptor, `${this.hash}${json}\n`));
  }

  close(): void {
    closeSync(this.descriptor);
  }
}

/**
 * Finalizes the record of a server whose process has exited, and returns the time of its last line. A process records
 * effects before it performs them, so if its last recorded saves never reached the disk, this appends a `cut` line.
 *
 * @param saves the number of saves according to the server's disk
 */
export function completeRecord(file: string, saves: number): number {
  if (!existsSync(file)) return 0;
  const writer = new RecordWriter(file);
  const { last } = writer;
  if (last?.kind === "turn" && last.saves !== undefined && last.saves > saves) {
    // The first save that is missing from the disk is where the effects were cut off. The negative index counts back to
    // it.
    const places = last.effects.flatMap(([kind], i) => (kind === "save" ? [i] : []));
    writer.append({ kind: "cut", atUs: last.atUs, kept: places.at(saves - last.saves)! });
  }
  writer.close();
  return last?.atUs ?? 0;
}

/** Thrown if a record was changed after it was written. The message is meant for the user. */
export class DamagedRecord extends Error {}

/** Reads a record incrementally, even while a process is writing it. */
export class RecordReader {
  /** The number of servers. Only a merged record has it, in its first line. */
  private servers: number | undefined;
  /** The most recent line. It is held back because a `cut` line may still follow. */
  last: Recorded | RecordedHead | undefined;
  private offset = 0;
  private hash = FIRST_HASH;
  private readonly texts = new SavedTexts();

  constructor(private readonly file: string) {}

  /** Yields the lines added since the last call, except for the very last one. @throws DamagedRecord */
  *read(): Generator<Recorded | RecordedHead> {
    for (const bytes of readLines(this.file, this.offset)) {
      this.offset += bytes.length + 1;
      const line = this.parse(bytes.toString("utf8"));
      if (line.kind === "cut") {
        if (this.last?.kind === "turn") this.last.kept = line.kept;
        continue;
      }
      if (this.last !== undefined) yield this.last;
      this.last = line;
    }
  }

  /** Returns the line that was held back. Call it only when no `cut` line can follow. */
  takeLast(): Recorded | RecordedHead | undefined {
    const { last } = this;
    this.last = undefined;
    return last;
  }

  private parse(text: string): RecordLine {
    const json = text.slice(HASH_DIGITS);
    this.hash = nextHash(this.hash, json);
    if (!text.startsWith(this.hash))
      throw new DamagedRecord(`${this.file} was changed after the run: the checksum of a line doesn't match.`);
    const line = JSON.parse(json) as RecordLine;
    if (line.kind === "head") {
      this.servers = line.facts.servers;
      return { ...line, program: upgradeProgram(line.program) };
    }
    if (line.kind === "deed" && this.servers !== undefined)
      return { ...line, happening: upgradeAction(line.happening, this.servers) };
    if (line.kind !== "turn") return line;
    const effects = this.texts.of(line).unpack(line.effects).map(restoreUndefined).map(upgradeEffect);
    return { ...line, event: restoreUndefined(line.event), effects };
  }
}

/** Yields all lines of a record in order. @throws DamagedRecord */
export function* readRecord(file: string): Generator<Recorded | RecordedHead> {
  const reader = new RecordReader(file);
  yield* reader.read();
  const last = reader.takeLast();
  if (last !== undefined) yield last;
}

const HEAD = '{"kind":"head"';

export function isMergedRecord(file: string): boolean {
  return readPart(file, HASH_DIGITS, HEAD.length).toString("latin1") === HEAD;
}

export function readRunSettings(data: string): RunHead {
  return { facts: readJson(data, "facts.json") as LiveFacts, program: readJson(data, "program.json") as Program };
}

export function readHead(file: string): RecordedHead {
  return readRecord(file).next().value as RecordedHead;
}

/** Yields a file's complete lines from offset `from`. It reads in chunks, because the file may not fit in memory. */
function* readLines(file: string, from: number): Generator<Buffer> {
  let parts: Buffer[] = [];
  for (let at = from; ;) {
    const chunk = withFile(file, () => readPart(file, at, CHUNK_BYTES));
    if (chunk.length === 0) return;
    at += chunk.length;
    let begin = 0;
    for (let end = chunk.indexOf(NEW_LINE); end >= 0; end = chunk.indexOf(NEW_LINE, begin)) {
      yield Buffer.concat([...parts, chunk.subarray(begin, end)]);
      parts = [];
      begin = end + 1;
    }
    parts.push(chunk.subarray(begin));
  }
}
