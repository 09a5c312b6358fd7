/**
 * Lets the kit's own suites share compile and type-check results. The suites grade the same few programs repeatedly,
 * and every grading starts with the same control program. The first command for a given set of files and sandbox
 * actually runs, and later identical commands get the cached output. Successful probes of the machine are shared in the
 * same way. suite-environment.ts loads this file into every process that a suite starts.
 */
const childProcess = require("node:child_process");
const { createHash } = require("node:crypto");
const { existsSync, lstatSync, readdirSync, readFileSync, renameSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");

const BUILT = join(__dirname, "..", "..", ".raftlab");

/** The commands to cache. Copies of the kit are excluded, because a test may have changed them. */
const STEPS = ["compile-child.js", "typecheck-child.js"].map((name) => join(BUILT, name));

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

function fileFor(asked) {
  return join(process.env.SHARED_GATE, createHash("sha256").update(JSON.stringify(asked)).digest("hex"));
}

/** Returns the cache file for a command's output, or undefined if the command isn't cached. */
function answerFile(command, args) {
  if (!process.env.SHARED_GATE || !Array.isArray(args) || !STEPS.some((step) => args.includes(step))) return undefined;
  const folder = folderIn(args);
  try {
    return fileFor([command, args.map((word) => word.replace(folder, "")), contentsOf(folder)]);
  } catch {
    return undefined;
  }
}

function keep(file, answer) {
  try {
    writeFileSync(`${file}.${process.pid}`, answer);
    renameSync(`${file}.${process.pid}`, file);
  } catch {
    // Ignore write errors, because some tests limit what a command may write.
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
    keep(file, answer);
  });
}

/** Whether a command tests the strict sandbox or Node's options. Every sandboxed command starts with both probes. */
function isProbe(args) {
  if (!Array.isArray(args)) return false;
  if (args.at(-1) === "self-test") return args.includes(join(BUILT, "child.js"));
  return args.at(-2) === "-e" && args.includes("--expose-internals");
}

const { spawn, spawnSync } = childProcess;

childProcess.spawnSync = (command, args, options) => {
  if (!process.env.SHARED_GATE || !isProbe(args)) return spawnSync(command, args, options);
  const file = fileFor([command, args]);
  if (existsSync(file)) return JSON.parse(readFileSync(file, "utf8"));
  const ended = spawnSync(command, args, options);
  if (ended.status === 0) keep(file, JSON.stringify({ status: 0, stdout: ended.stdout, stderr: ended.stderr }));
  return ended;
};

childProcess.spawn = (command, args, options) => {
  const file = answerFile(command, args);
  if (file !== undefined && existsSync(file)) return spawn("/bin/cat", [file], options);
  const child = spawn(command, args, options);
  if (file !== undefined) keepAnswer(child, command, args, file);
  return child;
};
