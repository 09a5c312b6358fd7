/**
 * Returns a file as git stores it under `text=auto`, so that it is the same in every clone. A text gets Unix line ends,
 * whatever its encoding. As in git, a file with a NUL or a lone carriage return isn't a text.
 */
export function withUnixLineEnds(bytes: Buffer): Buffer {
  if (bytes.includes(0) || !bytes.includes("\r\n")) return bytes;
  const text = bytes.toString("latin1").replaceAll("\r\n", "\n");
  return text.includes("\r") ? bytes : Buffer.from(text, "latin1");
}
