/** Makes `Math.pow` and `**` give the same digits on every system. By default, V8 calls the system's C library. */
import { setFlagsFromString } from "node:v8";

/**
 * Call it before V8 parses the script, which computes the powers of constants. A script without a power leaves the
 * option alone, because a change makes V8 reject the process's code caches.
 */
export function usePortablePow(script: string): void {
  if (/\*\*|\bpow\b/.test(script)) setFlagsFromString("--no-use-std-math-pow");
}
