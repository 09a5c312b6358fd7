/** Runs a program with every kind of control flow twice: as Go links it, and with direct jumps. */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { inScratchFolder } from "../../tester/base/platform/scratch-folder";
import { withDirectJumps } from "../../tester/go/wasm/direct-jumps";
import { TARGET } from "../../tester/go/toolchain/toolchain";
import { HAS_GO } from "./forms.fixture";
import { testIf } from "../../tester/dev/skip.fixture";

const PROGRAM = `package main

import ("os"; "runtime")

var sum int
var nowhere *int

func deep(n int) int {
	if n == 0 { runtime.Gosched(); runtime.GC(); return 1 }
	return 1 + deep(n-1)
}

// Go compiles a single defer inline, and puts those of a loop in a list.
func recoversInline(n int) (result int) {
	defer func() { if recover() != nil { result = 7 } }()
	if n%2 == 0 { return *nowhere }
	if n%3 == 0 { panic(n) }
	return 1
}

func recoversFromList(n int) (result int) {
	for range 2 { defer func() { recover(); result += 2 }() }
	if n%3 == 0 { panic(n) }
	return 1
}

func jumps(n int) (result int) {
again:
	switch n % 4 {
	case 0: result++; fallthrough
	case 1: result += int(float64(float32(n)*1.5) * 2.5)
	case 2: n++; goto again
	}
	return
}

func main() {
	results := make(chan int)
	for n := range 12 { go func() { results <- deep(500*n) + recoversInline(n) + recoversFromList(n) + jumps(n) }() }
	for range 12 { sum += <-results }
	os.Exit(sum)
}
`;

const BAD_DESCRIPTOR = 8;

function linked(): Promise<Buffer> {
  return inScratchFolder(async (cwd) => {
    writeFileSync(join(cwd, "main.go"), PROGRAM);
    execFileSync("go", ["build", "-trimpath", "-o", "wasm", "main.go"], { cwd, env: { ...process.env, ...TARGET } });
    return Promise.resolve(readFileSync(join(cwd, "wasm")));
  });
}

/** Returns the program's exit code, and its memory at the end. */
function run(bytes: Buffer): { code: number | undefined; memory: Buffer } {
  const module = new WebAssembly.Module(new Uint8Array(bytes));
  const memory = (): Buffer => Buffer.from((exports.memory as WebAssembly.Memory).buffer);
  let code: number | undefined;
  let nowNs = 0;
  const functions = {
    ...Object.fromEntries(WebAssembly.Module.imports(module).map(({ name }) => [name, () => 0])),
    clock_time_get: (_clock: number, _precision: bigint, at: number) => memory().writeUInt32LE(++nowNs, at) && 0,
    fd_prestat_get: () => BAD_DESCRIPTOR,
    proc_exit(given: number) {
      code = given;
      throw new Error("exit");
    },
  };
  const { exports } = new WebAssembly.Instance(module, { wasi_snapshot_preview1: functions });
  expect(exports._start).toThrow("exit");
  return { code, memory: memory() };
}

testIf(HAS_GO, "no Go")("direct jumps change a module's code, but no byte of its memory", async () => {
  const plain = await linked();
  const direct = withDirectJumps(Buffer.from(plain));
  expect(direct.equals(plain)).toBe(false);
  const [before, after] = [plain, direct].map(run);
  expect(before.code).toBeGreaterThan(33_000);
  expect(after.code).toBe(before.code);
  expect(after.memory.equals(before.memory)).toBe(true);
});
