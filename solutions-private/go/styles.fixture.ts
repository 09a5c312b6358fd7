/**
 * Legal ways to encode Raft's messages and saved state, as changes to the Go reference. One build has them all: the
 * variable STYLE chooses one, and BUG adds a mistake.
 */
import type { GoChange } from "./wrong-forms";

/** A style such as `vote,prev=1` adds 1 to those indices on the wire or on disk, and the reader subtracts it again. */
export const STYLES = [
  "vote=1",
  "vote=-1",
  "prev=1",
  "prev=-1",
  "commit=-1",
  "install=1",
  "install=-1",
  "base=1",
  "vote,prev=1",
  "vote,prev,commit,install,base=-1",
  "first-item",
  "count-then-cut",
  "snapshot-then-cut",
  "cut-later",
  "term-apart",
];

const STYLE_FILE = `package raft

import (
	"os"
	"strconv"
	"strings"
)

func is(style string) bool { return os.Getenv("STYLE") == style }

func offset(field string) int {
	fields, number, _ := strings.Cut(os.Getenv("STYLE"), "=")
	if !strings.Contains(fields, field) {
		return 0
	}
	by, _ := strconv.Atoi(number)
	return by
}

// stored returns what the style saves: an index, a number with a meaning of its own, and entries.
func (rf *Raft) stored() (int, int, []LogEntry) {
	base := rf.lastIncludedIndex
	whole := append(append([]LogEntry{}, rf.covered...), rf.log...)
	switch {
	case is("first-item") && base > 0:
		return base + 1, rf.log[0].Term, rf.log[1:]
	case is("term-apart"):
		whole[0].Term = min(base, 1)
		return base, rf.log[0].Term, whole
	case is("snapshot-then-cut"):
		base -= len(rf.covered)
	}
	return base + offset("base"), len(rf.covered), whole
}

func (rf *Raft) restore(extra int, log []LogEntry) {
	rf.lastIncludedIndex -= offset("base")
	switch {
	case is("first-item") && rf.lastIncludedIndex > 0:
		rf.lastIncludedIndex, rf.log = rf.lastIncludedIndex-1, append([]LogEntry{{Term: extra}}, log...)
	case is("term-apart"):
		log[0].Term, rf.log = extra, log
	case is("snapshot-then-cut"):
		rf.lastIncludedIndex, rf.log = rf.lastIncludedIndex+extra, log[extra:]
	default:
		rf.log = log[extra:]
	}
}

func (rf *Raft) compactInSteps(index int, snapshot []byte) {
	if strings.Contains(os.Getenv("STYLE"), "cut") {
		rf.covered = rf.log[:index-rf.lastIncludedIndex]
	}
	rf.compact(index, rf.entry(index).Term, snapshot)
	rf.covered = nil
	if strings.Contains(os.Getenv("STYLE"), "then-cut") {
		rf.persist()
	}
}

func (rf *Raft) plantBug() {
	if os.Getenv("BUG") == "all-applied" {
		rf.commitIndex, rf.lastApplied = rf.lastIndex(), rf.lastIndex()
	}
}
`;

function after(file: string, find: string, more: string): GoChange {
  return [`raft/${file}.go`, find, find + more];
}

export const IN_STYLES: readonly GoChange[] = [
  ["raft/style.go", "", STYLE_FILE],
  after("raft", "\tsnapshot          []byte\n", "covered []LogEntry\n"),
  after("raft", "rf.lastApplied = rf.lastIncludedIndex, rf.lastIncludedIndex\n", "rf.plantBug()\n"),
  after("election", "rf.me, rf.lastIndex()", '+offset("vote")'),
  after("election", "args.LastLogIndex >= rf.lastIndex()", '+offset("vote")'),
  after("replication", "rf.me, prev", '+offset("prev")'),
  after("replication", "entries, rf.commitIndex", '+offset("commit")'),
  after("replication", "rf.me, rf.lastIncludedIndex", '+offset("install")'),
  after("replication", "rf.follow(args.Term)\n", 'args.PrevLogIndex -= offset("prev")\n'),
  after("replication", "min(args.LeaderCommit", '-offset("commit")'),
  after("replication", "&args, &reply) {\n\t\treturn\n\t}\n", 'args.PrevLogIndex -= offset("prev")\n'),
  after("snapshot", "reply *InstallSnapshotReply) {\n", 'args.LastIncludedIndex -= offset("install")\n'),
  after("snapshot", "acknowledge(peer, args.LastIncludedIndex", '-offset("install")'),
  after("snapshot", "var log []LogEntry\n", "var extra int\n"),
  after("snapshot", "&rf.lastIncludedIndex,", " &extra,"),
  [
    "raft/snapshot.go",
    "e.Encode(rf.lastIncludedIndex)\n\te.Encode(rf.log)",
    "lastIncludedIndex, extra, log := rf.stored()\ne.Encode(lastIncludedIndex)\ne.Encode(extra)\ne.Encode(log)",
  ],
  ["raft/snapshot.go", "rf.log = log\n", "rf.restore(extra, log)\n"],
  ["raft/snapshot.go", "rf.compact(index, rf.entry(index).Term, snapshot)", "rf.compactInSteps(index, snapshot)"],
];
