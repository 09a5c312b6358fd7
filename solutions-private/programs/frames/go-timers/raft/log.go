package raft

// logs[0] is a dummy entry with the index and term of the snapshot.
type Entry struct {
	Index   int
	Term    int
	Command interface{}
}

func (rf *Raft) firstLog() Entry {
	return rf.logs[0]
}

func (rf *Raft) lastLog() Entry {
	return rf.logs[len(rf.logs)-1]
}

func (rf *Raft) logAt(index int) Entry {
	return rf.logs[index-rf.firstLog().Index]
}

// copy of the entries in [lo, hi)
func (rf *Raft) sliceLog(lo, hi int) []Entry {
	first := rf.firstLog().Index
	entries := make([]Entry, hi-lo)
	copy(entries, rf.logs[lo-first:hi-first])
	return entries
}

func (rf *Raft) matchLog(index, term int) bool {
	return index <= rf.lastLog().Index && rf.logAt(index).Term == term
}

func (rf *Raft) isLogUpToDate(index, term int) bool {
	last := rf.lastLog()
	if term != last.Term {
		return term > last.Term
	}
	return index >= last.Index
}

func (rf *Raft) appendNewEntry(command interface{}) Entry {
	entry := Entry{Index: rf.lastLog().Index + 1, Term: rf.currentTerm, Command: command}
	rf.logs = append(rf.logs, entry)
	return entry
}

func (rf *Raft) mergeEntries(entries []Entry) bool {
	first := rf.firstLog().Index
	for i, entry := range entries {
		if !rf.matchLog(entry.Index, entry.Term) {
			rf.logs = append(rf.logs[:entry.Index-first], entries[i:]...)
			return true
		}
	}
	return false
}

func (rf *Raft) findConflictIndex(prevIndex int) int {
	if prevIndex > rf.lastLog().Index {
		return rf.lastLog().Index + 1
	}
	term := rf.logAt(prevIndex).Term
	index := prevIndex
	for index-1 > rf.commitIndex && rf.logAt(index-1).Term == term {
		index--
	}
	return index
}

func (rf *Raft) compactLog(index, term int) {
	logs := []Entry{{Index: index, Term: term}}
	if rf.matchLog(index, term) {
		logs = append(logs, rf.sliceLog(index+1, rf.lastLog().Index+1)...)
	}
	rf.logs = logs
}
