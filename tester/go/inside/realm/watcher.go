package realm

import (
	"reflect"
	"strings"

	"raftlab/codec"
)

// watcher reports the messages on applyCh to the host in Lab 3. In that lab, Raft and the service may define their own messages,
// and in 2020 they had to for snapshots. So the watcher reports commands, and treats a gap between two commands as a snapshot if
// a snapshot may have been delivered in between. It ignores a stale snapshot and the entries that are repeated after it, because
// the clerks' results show how the service handled them.
type watcher struct {
	fields reader
	// The latest message since the last command that could have been a snapshot.
	possibleSnapshot *applyMsg
	// Whether a stale snapshot has been delivered since the last new command.
	isRolledBack bool
	// The indexes of the empty messages after the last command, which may be no-ops.
	skipped map[int]bool
}

// watch classifies one message, and reports it if it is new. The global applied is the highest index applied so far,
// and restored is the highest that a snapshot has covered (apply.go).
func (w *watcher) watch(message reflect.Value) {
	m := w.fields.read(message)
	switch {
	case isCommand(m, message):
		w.command(m)
	// A snapshot that states its index.
	case (m.isSnapshot || len(m.snapshot) > 0) && m.snapshotIndex > 0:
		w.isRolledBack = w.isRolledBack || m.snapshotIndex < applied
		if m.snapshotIndex > applied {
			reportSnapshot(m)
		}
		if !w.fields.hasSnapshots() {
			w.possibleSnapshot = &m
		}
	// An empty message with an index, and no sign of a snapshot: probably a leader's no-op.
	case m.command == nil && m.index > 0 && !hasSnapshotMark(message, true) && (w.fields.hasSnapshots() || disk.reportedSnapshot == ""):
		w.skipped[m.index] = true
	// Any other message may be a snapshot in the student's own format, if the service takes snapshots at all.
	case hasLimit:
		w.possibleSnapshot = &m
	}
}

// command reports a command. It first explains any gap before the command's index, as a snapshot, as no-ops, or both.
func (w *watcher) command(m applyMsg) {
	// Ignore an entry that a snapshot covers, or that is repeated after a stale snapshot.
	if 0 < m.index && (m.index <= restored || m.index <= applied && w.isRepeating()) {
		return
	}
	// The index at which the no-ops directly before this command begin.
	first := m.index
	for first-1 > applied && w.skipped[first-1] {
		first--
	}
	// In 2020, a snapshot may reach the service without going through applyCh. After a boot from a snapshot, the host trusts the
	// first applied index.
	mayBeUnseen := !w.fields.hasSnapshots() && disk.reportedSnapshot != "" && (applied > 0 || disk.bootSnapshot == "")
	if first-1 > applied && (w.possibleSnapshot != nil || mayBeUnseen) {
		reportSnapshot(applyMsg{snapshotIndex: first - 1, snapshot: w.snapshot()})
	}
	for index := first; index < m.index; index++ {
		reportCommand(applyMsg{index: index})
	}
	w.possibleSnapshot, w.isRolledBack = nil, false
	clear(w.skipped)
	reportCommand(m)
}

// isRepeating reports whether a snapshot may have rolled the service back, so that it needs entries again.
func (w *watcher) isRepeating() bool {
	return w.isRolledBack || w.possibleSnapshot != nil && !w.fields.hasSnapshots()
}

func (w *watcher) snapshot() []byte {
	if w.possibleSnapshot != nil && len(w.possibleSnapshot.snapshot) > 0 {
		return w.possibleSnapshot.snapshot
	}
	return []byte(disk.reportedSnapshot)
}

// isCommand reports whether a message is a command. It excludes snapshots that have CommandValid set.
func isCommand(m applyMsg, message reflect.Value) bool {
	// The flags can be trusted, unless they say "command" in a service that takes snapshots.
	if m.isSnapshot || !m.isCommand || !hasLimit {
		return m.isCommand && !m.isSnapshot
	}
	typ := reflect.TypeOf(m.command)
	switch {
	case typ == nil:
		// A leader's no-op has the next index and no other content.
		return !hasSnapshotMark(message, true) && (m.index == applied+1 || applied == 0 && disk.bootSnapshot != "" && m.index > 0)
	case !codec.WasHeld(typ):
		// This isn't a command: the type of every log command has already been encoded or decoded in a save or an RPC.
		return false
	case typ.Kind() == reflect.String || isBytes(typ):
		// A service may encode its commands itself, in which case a snapshot can have the same type.
		return !hasSnapshotMark(message, false) && !isSaved(reflect.ValueOf(m.command))
	}
	return true
}

// isSaved reports whether a supposed command has the same bytes as the snapshot on disk.
func isSaved(command reflect.Value) bool {
	return command.Kind() == reflect.Slice && command.Len() > 0 && string(command.Bytes()) == disk.reportedSnapshot
}

// hasSnapshotMark reports whether a field other than the command marks the message as a snapshot. A numeric message
// kind can't be interpreted without its constants, so it counts only if the message has no command.
func hasSnapshotMark(message reflect.Value, hasNoCommand bool) bool {
	for i := range message.NumField() {
		field, name := message.Field(i), strings.ToLower(message.Type().Field(i).Name)
		isMark := false
		switch {
		case name == "command" || field.IsZero():
		case field.Kind() == reflect.String:
			isMark = mentions(strings.ToLower(field.String()), "snap", "install")
		case field.CanInt() || field.CanUint():
			isMark = hasNoCommand && disk.reportedSnapshot != "" && mentions(name, "type", "kind")
		case isBytes(field.Type()):
			isMark = field.Len() > 0
		default:
			isMark = mentions(name, "snap", "install") && !mentions(name, "need", "should", "take", "want")
		}
		if isMark {
			return true
		}
	}
	return false
}

func mentions(text string, words ...string) bool {
	for _, word := range words {
		if strings.Contains(text, word) {
			return true
		}
	}
	return false
}
