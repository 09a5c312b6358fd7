import { parseGroupUsage, parseUsage, readUsage } from "./usage";
import { onLinux } from "../../base/platform/systems.fixture";

test("CPU time and memory are parsed even if the command name contains parentheses", () => {
  const stat = "7 (a) b (c) R 1 7 7 0 -1 0 0 0 0 0 250 50 0 0 20 0 11 0 100 900000 25600 18446744073709551615";
  expect(parseUsage(stat)).toEqual({ cpuMs: 3_000, residentMb: 100 });
});

onLinux("the current process has nonzero CPU time", () => {
  expect(readUsage(process.pid)!.cpuMs).toBeGreaterThan(0);
});

onLinux("a nonexistent process has no usage", () => {
  expect(readUsage(2 ** 22 + 1)).toBeUndefined();
});

test("ps output is summed over a process group, in both macOS and Linux time formats", () => {
  const table = "    1  9216   3:10.25\n  501 102400   1:02.50\n  501   2048  00:00:03\n 5010   1024   0:09.00\n";
  expect(parseGroupUsage(table, 501)).toEqual({ cpuMs: 65_500, residentMb: 102 });
  expect(parseGroupUsage(table, 50)).toBeUndefined();
});
