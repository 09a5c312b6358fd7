/** Whether a text reads the same in every code page. */
export function isAscii(text: string): boolean {
  return !/\P{ASCII}/u.test(text);
}
