import { MemoryTree } from "../memory-tree";
import { placeOf } from "../place";
import { takeFiles } from "../take";

const CONFIG = `package raft

import "testing"
import "log"
import quiet "io"
import "time"

var logger = log.New(sink, "", 0)
var sink = quiet.Discard
var unused = time.Now()

func randstring(n int) string { return "" }
type config struct{ t *testing.T }
func dump(cfg *config) {}
`;

function configTaken(files: Record<string, string>): string | undefined {
  const tree = new MemoryTree(files);
  return takeFiles(tree, placeOf(tree, "raft").folder).files.find(({ name }) => name === "raft/config.go")?.text;
}

test("a student's additions to config.go keep their line numbers and required imports", () => {
  const raft = "package raft\nfunc f(dump int) { logger.Print(randstring(dump), x.unused) }";
  const text = configTaken({ "raft/raft.go": raft, "raft/config.go": CONFIG })!;
  expect(text.split("\n")).toEqual([
    'package raft;import log "log";import quiet "io";',
    ...Array<string>(6).fill(""),
    'var logger = log.New(sink, "", 0)',
    "var sink = quiet.Discard",
    "",
  ]);
  expect(configTaken({ "raft/raft.go": raft, "raft/config.go": text })).toBe(text);
});

test("config.go is omitted if the code uses nothing from it", () => {
  expect(configTaken({ "raft/raft.go": "package raft\nvar logger = 1", "raft/config.go": CONFIG })).toBeUndefined();
});
