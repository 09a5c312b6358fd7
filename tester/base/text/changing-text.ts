/** Encodes each version of a string as its difference from the previous version. */

/** An edit: the lengths of the unchanged prefix and suffix, and the new text between them. */
export type TextChange = [start: number, end: number, between: string];

/** Strings are first compared in blocks of this size, which is much faster than one character at a time. */
const BLOCK = 4_096;

function commonPrefixLength(a: string, b: string): number {
  const most = Math.min(a.length, b.length);
  let same = 0;
  while (same + BLOCK <= most && a.slice(same, same + BLOCK) === b.slice(same, same + BLOCK)) same += BLOCK;
  while (same < most && a.charCodeAt(same) === b.charCodeAt(same)) same++;
  return same;
}

/** Returns the length of the common suffix, which may not overlap the common prefix of length `start`. */
function commonSuffixLength(a: string, b: string, start: number): number {
  const most = Math.min(a.length, b.length) - start;
  const block = (text: string, same: number): string => text.slice(text.length - same - BLOCK, text.length - same);
  let same = 0;
  while (same + BLOCK <= most && block(a, same) === block(b, same)) same += BLOCK;
  while (same < most && a.charCodeAt(a.length - 1 - same) === b.charCodeAt(b.length - 1 - same)) same++;
  return same;
}

/**
 * The latest version of a string. The sender calls `changeTo` to get a difference, and the receiver passes it to
 * `apply` on its own instance.
 */
export class ChangingText {
  private text = "";

  changeTo(text: string): TextChange {
    const before = this.text;
    const start = commonPrefixLength(before, text);
    const end = commonSuffixLength(before, text, start);
    this.text = text;
    return [start, end, text.slice(start, text.length - end)];
  }

  apply([start, end, between]: TextChange): string {
    const { text } = this;
    this.text = text.slice(0, start) + between + text.slice(text.length - end);
    return this.text;
  }
}
