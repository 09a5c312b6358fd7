/**
 * A field is named by the class of one of a server's objects, and the names that lead from there: `Raft.log.entries`.
 * A field is shown if the inspection reports its value.
 */

/** Whether two fields are the same, or one holds the other. A write to one may then change the other. */
export function overlap(a: string, b: string): boolean {
  return `${a}.`.startsWith(`${b}.`) || `${b}.`.startsWith(`${a}.`);
}

/** Returns a field and those that hold it: `Raft.log` and `Raft.log.entries`. */
export function withHolders(field: string): string[] {
  const names = field.split(".");
  return names.slice(1).map((_, i) => names.slice(0, i + 2).join("."));
}

export function lastNameOf(field: string): string {
  return field.slice(field.lastIndexOf(".") + 1);
}
