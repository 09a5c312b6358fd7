/**
 * The user's spare copies of her courses' salts, named by their fingerprints. Git ignores a course's salt.txt, so
 * `git clean -X` deletes it. A copy in .git wouldn't do, because a new course has no repository yet.
 */
import { mkdirSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { ignoreMachineErrors } from "../base/machine-error";
import { readTextOrEmpty } from "../base/read-text";
import { writeWholeFile } from "../base/whole-file";
import { fingerprintOfSalt } from "./salt";

function storeFolder(): string {
  return join(process.env.XDG_DATA_HOME || join(homedir(), ".local", "share"), "raftlab", "salts");
}

function readCopy(fingerprint: string): string {
  return ignoreMachineErrors(() => readTextOrEmpty(storeFolder(), fingerprint).trim()) ?? "";
}

/** A user without a home folder can still grade. */
export function keepSpareCopy(salt: string, fingerprint: string): void {
  if (readCopy(fingerprint) === salt) return;
  ignoreMachineErrors(() => {
    mkdirSync(storeFolder(), { recursive: true, mode: 0o700 });
    writeWholeFile(join(storeFolder(), fingerprint), `${salt}\n`, 0o600);
  });
}

export function findSpareCopy(fingerprint: string): string | undefined {
  const salt = readCopy(fingerprint);
  return salt !== "" && fingerprintOfSalt(salt) === fingerprint ? salt : undefined;
}
