/**
 * Runs like-gob/, which needs the real encoding/gob and so can't be a submission. Like every server, it runs as
 * WebAssembly.
 */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { inScratchFolder } from "../../tester/base/platform/scratch-folder";
import { gobSize } from "../../tester/go/wasm/gob-size";
import { TARGET } from "../../tester/go/toolchain/toolchain";
import { GO_REFERENCE } from "./forms.fixture";

const OK = 0;
const BAD_DESCRIPTOR = 8;

function built(): Promise<WebAssembly.Module> {
  return inScratchFolder(async (folder) => {
    const env = { ...process.env, ...TARGET, CGO_ENABLED: "0", GOFLAGS: "", GOPROXY: "off", GOWORK: "off" };
    const options = ["-trimpath", "-buildvcs=false", "-ldflags=-w", "-o", join(folder, "wasm")];
    execFileSync("go", ["build", ...options], { cwd: join(dirname(GO_REFERENCE), "like-gob"), env });
    return WebAssembly.compile(readFileSync(join(folder, "wasm")));
  });
}

/** Returns the program's output for the first `seeds` seeds: the differences, followed by the counts. */
export async function comparedWithGob(seeds: number): Promise<string[]> {
  const module = await built();
  const memory = (): Buffer => Buffer.from((exports.memory as WebAssembly.Memory).buffer);
  const text = (at: number, length: number): string => memory().toString("utf8", at, at + length);
  const put = (at: number, number: number): number => memory().writeUInt32LE(number, at) && OK;
  const exit = new Error("exit");
  let printed = "";
  let nowNs = 0;
  const functions = {
    ...Object.fromEntries(WebAssembly.Module.imports(module).map(({ name }) => [name, () => OK])),
    args_sizes_get: (countAt: number, sizeAt: number) => put(countAt, 1) + put(sizeAt, 16),
    args_get: (listAt: number, at: number) => memory().write(`${seeds}\0`, at) && put(listAt, at),
    clock_time_get: (_clock: number, _precision: bigint, at: number) => put(at, ++nowNs),
    fd_prestat_get: () => BAD_DESCRIPTOR,
    fd_write(_descriptor: number, listAt: number, _count: number, writtenAt: number) {
      const length = memory().readUInt32LE(listAt + 4);
      printed += text(memory().readUInt32LE(listAt), length);
      return put(writtenAt, length);
    },
    proc_exit() {
      throw exit;
    },
    gobSize: (at: number, length: number) => gobSize(text(at, length)),
  };
  const { exports } = await WebAssembly.instantiate(module, { wasi_snapshot_preview1: functions, raftlab: functions });
  try {
    (exports._start as () => void)();
  } catch (error) {
    if (error !== exit) throw error;
  }
  return printed.trim().split("\n");
}
