package realm

// This file reads the messages that a Raft sends on applyCh, whatever the student's ApplyMsg type looks like, and
// reports the applied commands and snapshots to the tester.

import (
	"reflect"
	"strconv"
	"strings"

	"raftlab/codec"
	"raftlab/host"
)

// applyMsg is a message from applyCh, converted from the submission's own type to the course's standard fields.
type applyMsg struct {
	isCommand, isSnapshot bool
	command               any
	index                 int
	// The snapshot, and the index and the term of its last entry.
	snapshot            []byte
	snapshotIndex, term int
}

// reader maps each standard field name to its index path in the submission's type, which may include embedded structs.
type reader map[string][]int

// readerOf guesses the role of each field of the submission's message type from its name and type. If several fields
// fit a role, the one with the standard name wins, and otherwise the first.
func readerOf(typ reflect.Type) reader {
	positions := reader{}
	for _, each := range reflect.VisibleFields(typ) {
		name, zero := strings.ToLower(each.Name), reflect.Zero(each.Type)
		isOfSnapshot := (zero.CanInt() || zero.CanUint()) && (strings.Contains(name, "snap") || strings.Contains(name, "includ"))
		// In 2020, students named the snapshot fields themselves, and some used the later standard names with different types.
		role := ""
		switch {
		case each.Name == Skeleton.Index:
			role = "CommandIndex"
		case isBytes(each.Type):
			role = "Snapshot"
		case isOfSnapshot && strings.Contains(name, "index"):
			role = "SnapshotIndex"
		case isOfSnapshot && strings.Contains(name, "term"):
			role = "SnapshotTerm"
		case strings.HasPrefix(each.Name, "Command") || each.Name == "SnapshotValid" && zero.Kind() == reflect.Bool:
			role = each.Name
		}
		if role != "" && (positions[role] == nil || role == each.Name) {
			positions[role] = each.Index
		}
	}
	return positions
}

func isBytes(typ reflect.Type) bool {
	return typ.Kind() == reflect.Slice && typ.Elem().Kind() == reflect.Uint8
}

// hasSnapshots reports whether the messages have the snapshot fields that the course introduced in 2021.
func (r reader) hasSnapshots() bool {
	return r["SnapshotValid"] != nil
}

// read converts a message. If its type has no CommandValid, it is a command. If its type has no SnapshotValid, it is a
// snapshot unless it is a command.
func (r reader) read(message reflect.Value) (m applyMsg) {
	field := func(name string, missing any) reflect.Value {
		if position := r[name]; position != nil {
			if value, err := message.FieldByIndexErr(position); err == nil {
				return value
			}
		}
		return reflect.ValueOf(missing)
	}
	m.isCommand = field("CommandValid", true).Bool()
	m.isSnapshot = field("SnapshotValid", !m.isCommand).Bool()
	m.command, m.index = field("Command", 0).Interface(), intOf(field("CommandIndex", 0))
	m.snapshot = field("Snapshot", m.snapshot).Bytes()
	m.snapshotIndex, m.term = intOf(field("SnapshotIndex", 0)), intOf(field("SnapshotTerm", 0))
	return m
}

func intOf(number reflect.Value) int {
	if number.CanUint() {
		return int(number.Uint())
	}
	return int(number.Int())
}

// The highest index applied, and the highest index restored from a snapshot.
var applied, restored int

// hasAppliedZero is true once Raft has sent the placeholder at index 0 of its log.
var hasAppliedZero bool

// reportCommand tells the tester that a command was applied, or that the message's index is invalid.
func reportCommand(m applyMsg) {
	// Some Rafts apply the placeholder entry at index 0 once. The courses' testers accept that, except when the tester
	// itself takes snapshots, in 2023 and later. So it is tolerated in a run without snapshots (no hasLimit), under a
	// student's service (isWatching), and in the editions with CondInstallSnapshot.
	_, isBefore2023 := installer()
	if m.index == 0 && applied == 0 && !hasAppliedZero && (!hasLimit || isWatching || isBefore2023) {
		hasAppliedZero = true
		host.Warn("The tester ignored a message on applyCh whose index is 0. The log starts at index 1.")
		return
	}
	if m.index < 1 {
		host.Tell(host.Misuse, "this server sends an "+Skeleton.Message+" whose "+Skeleton.Index+" is "+strconv.Itoa(m.index)+", but the log starts at index 1")
		return
	}
	applied = m.index
	host.Emit(host.Apply, m.index, 0, 0, jsonOf(m.command), "")
}

func reportSnapshot(m applyMsg) {
	applied, restored = max(applied, m.snapshotIndex), max(restored, m.snapshotIndex)
	host.Emit(host.ApplySnapshot, m.snapshotIndex, max(m.term, 0), 0, codec.TextOf(host.View(m.snapshot)), "")
}
