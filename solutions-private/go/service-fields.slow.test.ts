/** Tests that a Go service's fields are read from its memory. */
import { findScenario } from "../../tester/course/registry";
import type { Inspected } from "../../tester/engine/trace/inspected";
import { runOnce } from "../../tester/run/run-once";
import { built } from "./built.fixture";
import { HAS_GO, writeForm } from "./forms.fixture";
import { testIf } from "../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");
if (!HAS_GO) process.stdout.write("skipped: no Go\n");

const ADDED = `package kvraft

import ("strings"; "sync"; "sync/atomic")

type record struct { seq int; done chan bool }

type added struct {
	mu      sync.Mutex
	records map[int64]*record
	many    map[int]bool
	shared  sync.Map
	count   atomic.Int64
	long    string
	store   interface{ size() int }
	server  *KVServer
}

type store struct{ Keys []string }

func (s *store) size() int { return len(s.Keys) }

func (a *added) fill(server *KVServer) {
	a.records = map[int64]*record{7: {2, make(chan bool)}, 8: nil, 9: {}}
	delete(a.records, 9)
	a.many = map[int]bool{}
	for i := 0; i < 100; i++ { a.many[i] = true }
	a.shared.Store("a", record{seq: 1})
	a.shared.Store(2, "b")
	a.count.Store(5)
	a.long = strings.Repeat("x", 90) + "end"
	a.store = &store{[]string{"k"}}
	a.server = server
}
`;

withGo("a service's maps, structs and interfaces are shown with their contents", async () => {
  const server = "kvraft/server.go";
  const program = await built((folder) => {
    writeForm(
      [
        ["kvraft/added.go", "", ADDED],
        [server, "type KVServer struct {\n", "type KVServer struct {\nadded added\n"],
        [server, "\treturn kv\n", "\tkv.added.fill(kv)\n\treturn kv\n"],
      ],
      folder,
    );
  }, "3a");
  const states: Inspected[] = [];
  const { outcome } = await runOnce(program, findScenario("3a", "one-partition")!, 1, "", { states });
  const changes = states.flatMap(({ fields }) => (JSON.parse(fields) as { all?: [string, string][] }).all ?? []);
  const own = changes.filter(([name]) => !name.startsWith("Raft."));
  expect(outcome.verdict).toBe("pass");
  expect(Object.fromEntries(own.map(([name, text]) => [name.replace("KVServer.", ""), text]))).toEqual({
    "added.records": "map[7: {seq: 2, done: chan}, 8: nil]",
    "added.many": expect.stringMatching(/^map\[(\d+: true, ){24}… 76 more\]$/) as string,
    "added.shared": 'map["a": {seq: 1, done: nil}, 2: "b"]',
    "added.count": "5",
    "added.long": `"${"x".repeat(12)}…${"x".repeat(21)}end"`,
    "added.store.Keys": '["k"]',
    maxraftstate: "-1",
    waiters: expect.stringMatching(/^map\[/) as string,
    values: expect.stringMatching(/^map\["k1": "\w+"/) as string,
    sequences: expect.stringMatching(/^map\[\d+: \d+/) as string,
  });
});
