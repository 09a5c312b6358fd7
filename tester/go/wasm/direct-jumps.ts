/**
 * Simplifies the control flow of a Go module, so that V8 compiles it faster and to better code. Go's memory, addresses
 * and logic are unchanged, so runs aren't affected.
 *
 * A Go function is a loop around nested blocks, and its code stands between their ends. A `br_table` on local 0 chooses
 * the end at which to continue. Every jump sets that local and repeats the loop, and a goroutine resumes through the
 * table too (cmd/internal/obj/wasm in Go's sources). Here, a forward jump leaves its block directly, and the table
 * keeps only the entries that are still used.
 *
 * This saves a sixth of a run's CPU time. Making the kit's Go code faster instead would change traces, because
 * allocations decide when the runtime reads the clock.
 */
import { ByteReader, HEADER_BYTES, SECTION } from "./module-bytes";

// The patterns match instructions as Latin-1 text.
const INTEGER = String.raw`[\x80-\xff]*[\0-\x7f]`;

/** The start of a function that has jumps, up to its table's entries. */
const DISPATCH = new RegExp(String.raw`^\x23\0\x21\x01(?:\x02\x40)?\x03\x40(?:\x02\x40)+\x20\0\x0e`);

/** Any instruction that Go emits and that neither starts nor ends a block, grouped by its operands. */
const PLAIN = [
  String.raw`[\0\x01\x05\x0f\x1a\x1b\x45-\xc4]`,
  String.raw`[\x0c\x0d\x10\x20-\x24\x3f-\x42]${INTEGER}`,
  String.raw`[\x11\x28-\x3e]${INTEGER}${INTEGER}`,
  String.raw`\x43[^]{4}|\x44[^]{8}|\xfc(?:[\0-\x07]|\x0a\0\0|\x0b\0)`,
].join("|");

/** `i32.const TARGET; local.set 0; br LABEL` */
const JUMP = String.raw`\x41(${INTEGER})\x21\0\x0c(${INTEGER})`;

/** The end of a block. A block that ends with a call has a `br_if` before its end. */
const END = String.raw`(\x0d${INTEGER})?\x0b`;

/** The instructions up to the next jump, or the next start or end of a block. */
const STRETCH = new RegExp(String.raw`(?:${PLAIN})*?(?:${JUMP}|([\x02-\x04])\x40|${END})`, "gy");

/** Changes a function's instructions in place. The table's labels count its blocks in the order in which they end. */
function simplify(code: Buffer): void {
  const [dispatch] = DISPATCH.exec(code.toString("latin1")) ?? [];
  if (dispatch === undefined) return;
  const reader = new ByteReader(code);
  reader.at = dispatch.length;
  const entries = Array.from({ length: reader.number() + 1 }, () => ({ at: reader.at, block: reader.number() }));
  // The blocks that must stay reachable through the table.
  const used = new Set<number>();
  let blocksEnded = 0;
  // How many other blocks, such as an `if`, are open at this place.
  let innerDepth = 0;
  for (const stretch of reader.rest().toString("latin1").matchAll(STRETCH) as Iterable<(string | undefined)[]>) {
    const [matched, target, label = "", start, afterCall] = stretch;
    reader.at += matched!.length;
    if (target !== undefined) {
      const { block } = entries[new ByteReader(Buffer.from(target, "latin1")).number()];
      // A backward jump still needs the table. A forward jump gets the label of its target's block instead.
      if (block < blocksEnded) used.add(block);
      else overwrite(code, reader.at - label.length, innerDepth + block - blocksEnded);
    } else if (start !== undefined) innerDepth++;
    else if (innerDepth > 0) innerDepth--;
    // A goroutine resumes only after a call or, if it recovers from a panic, in the code that leads up to one.
    else if (afterCall !== undefined) used.add(blocksEnded - 1).add(blocksEnded++);
    else blocksEnded++;
  }
  // An unknown instruction ends the matches early, and may hide a use of any entry.
  if (reader.at === code.length) for (const { at, block } of entries) if (!used.has(block)) overwrite(code, at, 0);
}

/** Replaces a LEB128 integer with a smaller one of the same length. */
function overwrite(code: Buffer, at: number, value: number): void {
  code[at] = (code[at] & 0x80) | (value & 0x7f);
  if (code[at] >= 0x80) overwrite(code, at + 1, value >> 7);
}

/** @param module the output of Go's linker, which is changed in place */
export function withDirectJumps(module: Buffer): Buffer {
  const sections = new ByteReader(module.subarray(HEADER_BYTES)).sections();
  const bodies = new ByteReader(sections.find(({ id }) => id === SECTION.code)!.bytes);
  for (let left = bodies.number(); left > 0; left--) simplify(new ByteReader(bodies.readSized()).instructions());
  return module;
}
