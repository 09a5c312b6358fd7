/** Checks each entry or snapshot that the submission's Raft sends on `applyCh`, and reports it to the tester. */
import { isSafeInteger } from "./builtins";
import { toJson } from "./json";
import { emit } from "./outbox";
import { misuse, show } from "./thrown";

function checkIndex(name: string, index: unknown): void {
  if (isSafeInteger(index) && (index as number) >= 1) return;
  throw misuse(`applyCh.send: ${name} must be an integer from 1 to 2^53 - 1, but is ${show(index)}`);
}

function applySnapshot(snapshot: unknown, index: unknown, term: unknown): void {
  if (typeof snapshot !== "string") throw misuse(`applyCh.send: snapshot must be a string, but is ${show(snapshot)}`);
  checkIndex("snapshotIndex", index);
  if (!isSafeInteger(term) || (term as number) < 0) {
    throw misuse(`applyCh.send: snapshotTerm must be an integer from 0 to 2^53 - 1, but is ${show(term)}`);
  }
  emit("applySnapshot", index as number, term as number, snapshot);
}

/** Validates an ApplyMsg from Raft, and emits it as an effect. Fields that the interface doesn't define are ignored. */
export function onApply(msg: unknown): void {
  if (typeof msg !== "object" || msg === null) {
    throw misuse(`applyCh.send needs an ApplyMsg, but got ${show(msg)}`);
  }
  const { index, command, snapshot, snapshotIndex, snapshotTerm } = msg as Record<string, unknown>;
  const isSnapshot = snapshot !== undefined || (index === undefined && snapshotIndex !== undefined);
  if (isSnapshot) return applySnapshot(snapshot, snapshotIndex, snapshotTerm);
  checkIndex("index", index);
  const json = toJson(command, `command passed to applyCh.send at index ${index as number}`, "command");
  emit("apply", index as number, json);
}
