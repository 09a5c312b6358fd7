/** Tests `raftlab check-history` on histories of 100,000 operations. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { keyValueWorkload, simulate } from "../../laws/linearizability/simulated.fixture";
import { raftlab } from "../command.fixture";
import { file, judgedWithin, scratch } from "./check-history.fixture";

/** Returns a single-key history as EDN. */
function writeHistory(clients: number, operations: number): string[] {
  const history = simulate(keyValueWorkload(1), { seed: 1, clients, operations, openPpm: 0, flawPpm: 0 });
  const lines: string[] = [];
  for (const { client, input, output, invokedAt, returnedAt } of history) {
    const begin = `{:process ${client.slice(1)}, :f :${input.op}, :key 0, `;
    const value = input.op === "get" ? "nil" : `"${input.value}"`;
    lines[invokedAt] = `${begin}:type :invoke, :value ${value}}`;
    lines[returnedAt!] = `${begin}:type :ok, :value ${input.op === "get" ? `"${output}"` : value}}`;
  }
  return lines.filter((line) => line !== undefined);
}

test("100,000 operations on one key, one of them wrong, get a verdict", () => {
  const lines = writeHistory(10, 100_000);
  const last = lines.findIndex((line, i) => i > 199_000 && line.includes(":get") && line.includes(":ok"));
  lines[last] = lines[last].replace(/:value .*/, ':value "never written"}');
  const { status, stdout } = judgedWithin(320, file(lines));
  expect(status).toBe(1);
  expect(stdout).toContain('saw a value that nobody wrote to 0: "never written"');
  expect(stdout).toMatch(/\nThe longest valid order has 99,?\d\d\d of the 100000 operations on key 0\./);
});

test("a correct history of over 100,000 operations passes, but isn't rendered", async () => {
  const lines = writeHistory(10, 100_001);
  const html = join(scratch, "large.html");
  const { code, stdout } = await raftlab(["check-history", file(lines), "--html", html]);
  expect(code).toBe(0);
  expect(stdout).toContain(
    "\nPicture:  none, because it would be too large for a browser. The limit is 100,000 operations, or fewer with long values.\n",
  );
  expect(() => readFileSync(html)).toThrow("ENOENT");
});
