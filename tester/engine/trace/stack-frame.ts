/** Reads the frames of a stack, which traces and grades store in V8's format for every language. */

export interface SourcePlace {
  /** Relative to the submission's folder. */
  file: string;
  line: number;
  /** Only TypeScript has it. */
  column?: number | undefined;
}

/** In a deadlock, a thread's innermost frame says what it waits for. Stored traces have these words, so they stay. */
export const WAIT_WORDS = {
  send: "waits to send on a channel",
  reply: "waits for a reply",
  lock: "waits for a lock",
  group: "waits for a WaitGroup",
  receive: "waits to receive from a channel",
  select: "waits in a select",
  sleep: "sleeps",
  condition: "waits for a condition",
  other: "waits",
};
export type WaitKind = keyof typeof WAIT_WORDS;

/** Returns the kind of wait in a deadlocked thread's innermost frame. */
export function parseWait(frame: string): WaitKind | undefined {
  return (Object.keys(WAIT_WORDS) as WaitKind[]).find((kind) => frame.includes(` ${WAIT_WORDS[kind]} at `));
}

export interface StackFrame extends SourcePlace {
  /** The function, if it has a name. */
  name?: string | undefined;
  /** Where the file's name starts in the frame's text. */
  offset: number;
}

/** A frame is `at NAME (PLACE)` or `at PLACE`. A remark may follow, after a comma. */
const FRAME = /^(\s*(?:at (?:async )?)?(?:(.*) \()?)((?:[^():]|\([^():]*\))+\.\w+):(\d+)(?::(\d+))?\)?(?:, [^()]*)?$/;

/** Returns undefined if there is no frame, or if it has no place. */
export function parseFrame(text = ""): StackFrame | undefined {
  const found = FRAME.exec(text);
  if (found === null) return undefined;
  const [, head, name, file, line, column] = found;
  return { name, file, line: Number(line), column: Number(column) || undefined, offset: head.length };
}

/** Formats a place as `raft.ts:12:3`. */
export function formatPlace({ file, line, column }: SourcePlace): string {
  return column === undefined ? `${file}:${line}` : `${file}:${line}:${column}`;
}

/** Returns the place of the innermost frame, as text. */
export function findTopPlace(frames: readonly string[]): string | undefined {
  const top = parseFrame(frames.at(0));
  return top && formatPlace(top);
}

/** Whether one of the frames is on this line. */
export function hasFrameAt(frames: readonly string[], { file, line }: SourcePlace): boolean {
  return frames.map(parseFrame).some((frame) => frame?.file === file && frame.line === line);
}

/** Returns the frame with another path for its file. */
export function withPath(text: string, pathOf: (file: string) => string): string {
  const frame = parseFrame(text);
  if (frame === undefined) return text;
  return text.slice(0, frame.offset) + pathOf(frame.file) + text.slice(frame.offset + frame.file.length);
}
