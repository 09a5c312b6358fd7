import { closeSync, fstatSync, openSync, readSync } from "node:fs";

/** Reads `length` bytes from an open file, starting at `position`. Returns fewer at the end of the file. */
export function readAt(file: number, position: number, length: number): Buffer {
  const bytes = Buffer.alloc(length);
  let done = 0;
  for (let read = -1; read !== 0 && done < length; done += read) {
    read = readSync(file, bytes, done, length - done, position + done);
  }
  return bytes.subarray(0, done);
}

/** Like `readAt`, but takes a path. A negative position counts from the end of the file. */
export function readPart(path: string, position: number, length = Infinity): Buffer {
  const file = openSync(path, "r");
  try {
    const { size } = fstatSync(file);
    const from = position < 0 ? Math.max(0, size + position) : Math.min(size, position);
    return readAt(file, from, Math.min(length, size - from));
  } finally {
    closeSync(file);
  }
}
