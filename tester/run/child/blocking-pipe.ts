/**
 * The child process's end of the pipe to its parent. The calls block, since the child has nothing else to do. A socket
 * would require network permission.
 */
import { readSync, writeSync } from "node:fs";
import { StringDecoder } from "node:string_decoder";

const CHUNK_BYTES = 65_536;

/** Yields the lines of a pipe until the other end closes. */
export function* readLines(fd: number): Generator<string> {
  const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
  const decoder = new StringDecoder("utf8");
  let partialLine = "";
  for (let bytes = readSync(fd, chunk); bytes > 0; bytes = readSync(fd, chunk)) {
    const lines = decoder.write(chunk.subarray(0, bytes)).split("\n");
    lines[0] = partialLine + lines[0];
    partialLine = lines.pop()!;
    yield* lines;
  }
}

export function writeLine(fd: number, line: string): void {
  const bytes = Buffer.from(`${line}\n`);
  for (let written = 0; written < bytes.length;) written += writeSync(fd, bytes, written);
}
