/**
 * Detects when a submission's sources are saved, regardless of how the editor writes them.
 *
 * Many editors save by renaming a new file, after which `fs.watch` misses saves or repeats them. So chokidar watches
 * the folder, and this file compares times and sizes to report each save once. `fs.watch` would do if it did that on
 * every system. `@parcel/watcher` needs a native build, and a handout should install anywhere.
 */
import { relative } from "node:path";
import { watch, type FSWatcher } from "chokidar";
import { IMPORTABLE } from "../../submission/imports";
import { languageOfFile } from "../../submission/languages";
import { createSourceLister, stampOf } from "./watched-sources";

/** The debounce delay. Editors write a file in several steps. */
const SETTLE_MS = 50;
/** chokidar drops a change that follows another within 50 ms, so the files are checked again after this delay. */
const RECHECK_MS = 150;
/** Events may never come: on a network drive, if the system is out of watchers, or after the folder is replaced. */
const POLL_MS = 2_000;

/** Folders with thousands of files and no sources. */
const UNWATCHED = /(^|[/\\])(node_modules|\.git|\.raftlab)([/\\]|$)/;

/** Returns undefined if the files can't be read, since an editor or git may take away any of them at any moment. */
function signatureOf(folder: string, namesIn: (folder: string) => string[]): string | undefined {
  try {
    return stampOf(folder, namesIn(folder));
  } catch {
    return undefined;
  }
}

/** Calls `onSaved` once per save in the folder. Many editors save by writing a new file and renaming it. */
export function onSave(folder: string, onSaved: () => void, namesIn = createSourceLister()): FSWatcher {
  let signature = signatureOf(folder, namesIn);
  let timer: NodeJS.Timeout | undefined;
  const current = (): string | undefined => (watcher.closed ? signature : signatureOf(folder, namesIn));
  const scheduleCheck = (): void => {
    clearTimeout(timer);
    timer = setTimeout(checkSettled, SETTLE_MS);
  };
  // The recheck may catch the editor in the middle of a save, so it is debounced like an event.
  const recheck = (): void => {
    if (current() !== signature) scheduleCheck();
  };
  const checkSettled = (): void => {
    const latest = current();
    if (latest === signature) return;
    signature = latest;
    timer = setTimeout(recheck, RECHECK_MS).unref();
    if (latest !== undefined) onSaved();
  };
  const ignored = (path: string): boolean => UNWATCHED.test(relative(folder, path));
  // A save during the watcher's initial scan causes no event.
  const watcher = watch(folder, { ignoreInitial: true, ignored }).on("ready", recheck);
  // Polling stands in for a watcher that fails, and keeps the process alive without one.
  watcher.on("error", () => undefined);
  const poll: NodeJS.Timeout = setInterval(() => (watcher.closed ? clearInterval(poll) : recheck()), POLL_MS);
  return watcher.on("all", (_, file) => {
    const isKnown = `\n${signature ?? ""}`.includes(`\n${relative(folder, file)} `);
    if (isKnown || IMPORTABLE.test(file) || languageOfFile(file) !== undefined) scheduleCheck();
  });
}
