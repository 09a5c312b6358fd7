/**
 * Caches V8's compiled code for a program's modules, so that the next start doesn't have to compile them. Node's
 * built-in cache is written at exit, which is too late for a process that runs a submission.
 */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import Module, { createRequire } from "node:module";
import { dirname, normalize } from "node:path";
import { deserialize, serialize } from "node:v8";
import { Script } from "node:vm";
import { COURSE_KITS } from "../kit-root";
import { rename } from "./rename.cjs";

/**
 * The compiled code of one module. The digest detects a changed source, since V8 itself checks only the source's
 * length.
 */
interface CachedModule {
  digest: string;
  code: Buffer;
}

/** The event of `process` by which a program that will be killed says that its usual code has run, and can be saved. */
export const WARMED_UP = "raftlab:warmed-up";

const DIGEST_BYTES = 20;

/**
 * Detects corruption, not forgery. SHA-1 is enough, because anyone who can write the cache can also write the program.
 */
function digestOf(data: string | Uint8Array): Buffer {
  return createHash("sha1").update(data).digest();
}

/**
 * Reads the cache file. V8 doesn't detect corrupted code and would run it, so the file is used only if its digest
 * matches.
 */
function readCacheFile(file: string): Map<string, CachedModule> {
  try {
    const bytes = readFileSync(file);
    const body = bytes.subarray(DIGEST_BYTES);
    if (digestOf(body).equals(bytes.subarray(0, DIGEST_BYTES))) return deserialize(body) as Map<string, CachedModule>;
  } catch {
    // There is no cache yet, or a different Node version wrote it.
  }
  return new Map();
}

/** Returns the path of the cache that a program reads in a sandbox. V8 rejects code from another heap limit. */
export function sandboxCacheOf(program: string, heapMb: number | string): string {
  return `${program}-${process.version}-${heapMb}.code`;
}

export class CodeCache {
  private readonly entries: Map<string, CachedModule>;
  /** The modules that weren't in the cache. */
  private readonly missed = new Map<string, { digest: string; script: Script }>();

  /** @param nameOf returns the name under which a module is compiled and cached */
  constructor(
    private readonly file: string,
    private readonly nameOf = (path: string): string => path,
  ) {
    this.entries = readCacheFile(file);
  }

  /** Compiles a script, using the cache if it has exactly this source. @throws SyntaxError */
  script(text: string, path: string): Script {
    const filename = this.nameOf(path);
    const digest = digestOf(text).toString("hex");
    const entry = this.entries.get(filename);
    const cachedData = entry?.digest === digest ? entry.code : undefined;
    const script = new Script(text, { filename, ...(cachedData && { cachedData }) });
    if (cachedData === undefined || script.cachedDataRejected) this.missed.set(filename, { digest, script });
    return script;
  }

  /**
   * Writes the cache if it has new entries. The write is atomic, since other processes may be reading. Failures are
   * ignored.
   */
  save(): void {
    if (this.missed.size === 0 || !existsSync(dirname(dirname(this.file)))) return;
    // Each edit in a course replaces its kit, so forget the modules of the kits that are gone.
    for (const name of this.entries.keys())
      if (name.includes(normalize(COURSE_KITS)) && !existsSync(name)) this.entries.delete(name);
    for (const [name, { digest, script }] of this.missed)
      this.entries.set(name, { digest, code: script.createCachedData() });
    this.missed.clear();
    const body = serialize(this.entries);
    const draft = `${this.file}.${process.pid}`;
    try {
      mkdirSync(dirname(this.file), { recursive: true });
      writeFileSync(draft, Buffer.concat([digestOf(body), body]), { mode: 0o644 });
      rename(draft, this.file, { patienceMs: 0 });
    } catch {
      if (existsSync(draft)) rmSync(draft);
    }
  }
}

type Compile = (this: NodeJS.Module, text: string, filename: string, format?: string) => unknown;

/**
 * Makes `require` load the modules that `shouldCache` selects through the cache. Those modules can't use `import()`.
 */
export function routeRequireThroughCache(
  cache: CodeCache,
  shouldCache: (filename: string) => boolean,
  onCompiled?: () => void,
): void {
  const modules = Module.prototype as unknown as { _compile: Compile };
  const original = modules._compile;
  modules._compile = function (text, filename, ...more) {
    const script = shouldCache(filename) && more[0] !== "module" ? compileCommonJs(cache, text, filename) : undefined;
    if (script === undefined) return original.call(this, text, filename, ...more);
    onCompiled?.();
    const body = script.runInThisContext() as (...wrapped: unknown[]) => unknown;
    return body.call(this.exports, this.exports, createRequire(filename), this, filename, dirname(filename));
  };
}

/** Returns undefined if the source isn't CommonJS, so that Node loads it normally. */
function compileCommonJs(cache: CodeCache, text: string, filename: string): Script | undefined {
  try {
    return cache.script(Module.wrap(text.replace(/^#!/, "//")), filename);
  } catch {
    return undefined;
  }
}
