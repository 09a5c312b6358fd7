/** Reads the binary format of WebAssembly: https://webassembly.github.io/spec/core/binary/modules.html */

export const SECTION = { custom: 0, imports: 2, globals: 6, exports: 7, code: 10 };
export const HEADER_BYTES = 8;

export class ByteReader {
  at = 0;

  constructor(private readonly bytes: Buffer) {}

  /** Reads an unsigned LEB128 integer. */
  number(): number {
    let value = 0;
    let scale = 1;
    for (; this.bytes[this.at] >= 0x80; scale *= 0x80) value += (this.bytes[this.at++] - 0x80) * scale;
    return value + this.bytes[this.at++] * scale;
  }

  /** Reads a length-prefixed byte sequence. */
  readSized(): Buffer {
    const size = this.number();
    const start = this.at;
    this.at += size;
    return this.bytes.subarray(start, this.at);
  }

  /** Returns a function's body without its declarations. Each group of local variables has a count and a type. */
  instructions(): Buffer {
    for (let numbers = 2 * this.number(); numbers > 0; numbers--) this.number();
    return this.rest();
  }

  rest(): Buffer {
    return this.bytes.subarray(this.at);
  }

  sections(): { id: number; bytes: Buffer }[] {
    const all = [];
    while (this.at < this.bytes.length) all.push({ id: this.number(), bytes: this.readSized() });
    return all;
  }
}
