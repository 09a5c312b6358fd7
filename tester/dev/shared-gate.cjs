/**
 * Lets the kit's own suites share compile and type-check results. The suites grade the same few programs repeatedly, and every
 * grading starts with the same control program. The first command for a given set of files and sandbox actually runs, and later
 * identical commands get the cached output. suite-environment.ts loads this file into every process that a suite starts.
 */
const childProcess = require("node:child_process");
const { createHash } = require("node:crypto");
const { existsSync, lstatSync, readdirSync, readFileSync, renameSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");

/** The commands to cache. Copies of the kit are excluded, because a test may have changed them. */
const STEPS = ["compile-child.js", "typecheck-child.js"].map((name) => join(__dirname, "..", "..", ".raftlab", name));

/** Returns the submission's folder. A strict sandbox mounts it at /submission. */
function folderIn(args) {
  const shown = args.indexOf("/submission");
  return shown === -1 ? args.at(-1) : args[shown - 1];
}

/** @throws Error for anything but folders and plain files */
function contentsOf(path) {
  const found = lstatSync(path);
  if (found.isFile()) return [found.mode, readFileSync(path, "latin1")];
  if (!found.isDirectory()) throw new Error(`${path} is no plain file`);
  return [found.mode, readdirSync(path).map((name) => [name, contentsOf(join(path, name))])];
}

/** Returns the cache file for a command's output, or undefined if the command isn't cached. */
function answerFile(command, args) {
  const store = process.env.SHARED_GATE;
  if (!store || !Array.isArray(args) || !STEPS.some((step) => args.includes(step))) return undefined;
  const folder = folderIn(args);
  try {
    const asked = [command, args.map((word) => word.replace(folder, "")), contentsOf(folder)];
    return join(store, createHash("sha256").update(JSON.stringify(asked)).digest("hex"));
  } catch {
    return undefined;
  }
}

function keepAnswer(child, command, args, file) {
  const parts = [];
  child.stdout?.on("data", (part) => parts.push(part));
  child.on("close", (code) => {
    const answer = Buffer.concat(parts);
    // Some tests change the files while the command runs.
    if (code !== 0 || answer.length === 0 || answerFile(command, args) !== file) return;
    // Don't cache output that contains the folder's path. It would be wrong for other folders, and would mask the leak.
    if (answer.includes(folderIn(args))) return;
    try {
      writeFileSync(`${file}.${process.pid}`, answer);
      renameSync(`${file}.${process.pid}`, file);
    } catch {
      // Ignore write errors, because some tests limit what a command may write.
    }
  });
}

const { spawn } = childProcess;

childProcess.spawn = (command, args, options) => {
  const file = answerFile(command, args);
  if (file !== undefined && existsSync(file)) return spawn("/bin/cat", [file], options);
  const child = spawn(command, args, options);
  if (file !== undefined) keepAnswer(child, command, args, file);
  return child;
};
