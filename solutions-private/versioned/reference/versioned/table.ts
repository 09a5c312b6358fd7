/** Keys with values and versions: the rules of get and put, which all three stores share. */
import type { GetArgs, GetResult, PutArgs, PutReply } from "./protocol";

export interface Row {
  key: string;
  value: string;
  version: number;
}

export class Table {
  private readonly byKey: Map<string, Row>;

  constructor(rows: readonly Row[] = []) {
    this.byKey = new Map(rows.map((row) => [row.key, row]));
  }

  get({ key }: GetArgs): GetResult {
    const row = this.byKey.get(key);
    return row === undefined ? { status: "ErrNoKey" } : { status: "OK", value: row.value, version: row.version };
  }

  put({ key, value, version }: PutArgs): PutReply {
    const row = this.byKey.get(key);
    if (row === undefined && version !== 0) return { status: "ErrNoKey" };
    if (row !== undefined && version !== row.version) return { status: "ErrVersion" };
    // Create a new row, because the old one may be part of an entry in Raft's log.
    this.byKey.set(key, { key, value, version: version + 1 });
    return { status: "OK" };
  }

  /** Returns the contents in a form that JSON can carry. */
  rows(): Row[] {
    return [...this.byKey.values()];
  }
}
