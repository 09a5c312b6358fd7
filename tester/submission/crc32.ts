/** A zip's checksum. fflate doesn't export its CRC-32, but a gzip stream has it eight bytes before its end. */
import { Gzip } from "fflate";

export class Crc32 {
  private last: Uint8Array = new Uint8Array();
  private readonly gzip = new Gzip({ level: 0 }, (piece) => {
    this.last = piece;
  });

  add(bytes: Uint8Array): this {
    this.gzip.push(bytes);
    return this;
  }

  finish(): number {
    this.gzip.push(new Uint8Array(), true);
    return new DataView(this.last.slice(-8).buffer).getUint32(0, true);
  }
}
