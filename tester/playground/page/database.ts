/**
 * The playground's table in IndexedDB. Each transaction has a connection of its own, since a browser may close an open
 * one at any time.
 */
import { openDB, type IDBPObjectStore } from "idb";
import type { Change } from "./unstored";

const DATABASE = "raftlab";
const TABLE = "values";

/** The key of a random text that changes only if the table was erased. */
export const TABLE_ID = "id";

async function transact<Mode extends "readonly" | "readwrite", Result>(
  mode: Mode,
  job: (table: IDBPObjectStore<unknown, [string], string, Mode>) => Promise<Result>,
): Promise<Result> {
  const database = await openDB(DATABASE, 1, { upgrade: (created) => void created.createObjectStore(TABLE) });
  try {
    const transaction = database.transaction(TABLE as string, mode);
    // A request that throws doesn't end the transaction, which would then store the requests before it.
    const abort = (error: unknown): never => {
      transaction.abort();
      throw error;
    };
    const [result] = await Promise.all([job(transaction.store).catch(abort), transaction.done]);
    return result;
  } finally {
    database.close();
  }
}

/** Returns the values of these keys, or of all. */
export function readValues(wanted?: readonly string[]): Promise<Map<string, unknown>> {
  return transact("readonly", async (table) => {
    const keys = wanted ?? ((await table.getAllKeys()) as string[]);
    return new Map(await Promise.all(keys.map(async (key) => [key, (await table.get(key)) as unknown] as const)));
  });
}

/** Stores all changes or none, and returns the table's id. Without changes, it only tests the browser. */
export function writeChanges(changes: readonly Change[]): Promise<unknown> {
  return transact("readwrite", async (table) => {
    const id: unknown = (await table.get(TABLE_ID)) ?? String(crypto.getRandomValues(new Uint32Array(2)));
    await Promise.all(
      [{ key: TABLE_ID, value: id }, ...changes].map(async ({ key, value }) =>
        value === undefined ? table.delete(key) : table.put(value, key),
      ),
    );
    return id;
  });
}
