import { findLeaks } from "./leaks";

const OWN = "submission/kvraft.(*KVServer).Get.func1()\n\tkvraft/server.go:70 +0x5\n";
const HANDLER = `${OWN}raftlab/labrpc.Serve(0x1)\n\tlabrpc/labrpc.go:9 +0x5\n`;

function dump(count: number, status: string, { idStep = 3, stack = OWN } = {}): string {
  return Array.from({ length: count }, (_, i) => `goroutine ${10 + i * idStep} [${status}]:\n${stack}\n`).join("");
}

test("goroutines that pile up at one line get one warning", () => {
  expect(findLeaks(dump(40, "chan send, 20 minutes"), () => "")).toEqual([
    { file: "kvraft/server.go", line: 70, text: expect.stringContaining("40 were still waiting to send on a channel") },
  ]);
});

test.each(["select", "sleep"])("goroutines that %s forever get a warning", (status) => {
  expect(findLeaks(dump(40, status), () => dump(40, status))).toMatchObject([{ line: 70 }]);
});

test.each([
  ["a few goroutines", dump(12, "chan send")],
  ["a pool of workers", dump(64, "chan receive", { idStep: 1 })],
  ["sleepers that end later", dump(40, "sleep")],
  ["unfinished handlers and their helpers", dump(40, "chan receive", { stack: HANDLER }) + dump(40, "chan receive")],
])("there is no warning for %s", (_, text) => expect(findLeaks(text, () => "")).toEqual([]));
