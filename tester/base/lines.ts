/** Splits a stream into lines. */
import type { Readable } from "node:stream";

const NEW_LINE = 10;

/**
 * Reads lines from an untrusted sender. A line longer than `maxBytes` closes the stream and calls `onTooLong`, so the
 * sender can't exhaust the reader's memory.
 */
export function readLines(
  from: Readable,
  maxBytes: number,
  onLine: (text: string) => void,
  onTooLong: () => void,
): void {
  let parts: Buffer[] = [];
  let bytes = 0;
  from.on("data", (chunk: Buffer) => {
    for (let begin = 0; begin < chunk.length;) {
      const end = chunk.indexOf(NEW_LINE, begin);
      const part = chunk.subarray(begin, end < 0 ? chunk.length : end);
      bytes += part.length;
      if (bytes > maxBytes) {
        from.destroy();
        return onTooLong();
      }
      parts.push(part);
      if (end < 0) return;
      const text = Buffer.concat(parts).toString("utf8");
      parts = [];
      bytes = 0;
      begin = end + 1;
      onLine(text);
    }
  });
  // A broken pipe means that the child process is gone, which its exit event reports anyway.
  from.on("error", () => undefined);
}
