/** Returns the name for another file of the same name: `notes-2.md`. */
export function withNumber(name: string, n: number): string {
  return name.replace(/(\.\w+)?$/, `-${n}$&`);
}
