package realm

// This file connects the submission's Persister to the tester's simulated disk: it fills the persister at boot, and
// reports each save.

import (
	"unsafe"

	"raftlab/codec"
	"raftlab/host"
)

// disk connects the two fields of one persister to the host's disk. Any other persister exists only in memory.
var disk struct {
	// The contents of the host's disk at boot, in the form that the trace uses.
	bootState, bootSnapshot string
	state, snapshot         *[]byte
	// The state length and the snapshot that were last reported to the host.
	stateLength      int
	reportedSnapshot string
	// The sizes computed since the last save, keyed by the address of the bytes.
	sizes map[*byte]int
}

// Mount fills a persister's fields from the disk.
func Mount(state, snapshot *[]byte) {
	*state, *snapshot = codec.BytesOf(disk.bootState), codec.BytesOf(disk.bootSnapshot)
	disk.state, disk.snapshot, disk.sizes = state, snapshot, map[*byte]int{}
	disk.stateLength, disk.reportedSnapshot = len(*state), string(*snapshot)
}

// Saved reports a persister's contents to the host. The build calls it at the end of each method that sets one of the fields.
func Saved(state *[]byte, setsSnapshot bool) {
	if state != disk.state {
		return
	}
	snapshot := host.View(*disk.snapshot)
	// Most saves repeat the previous snapshot, so the trace omits it. But if the log was trimmed, even an identical snapshot counts
	// as new.
	isLogTrimmed := setsSnapshot && snapshot != "" && len(*state) < disk.stateLength
	kind, text := host.Save, ""
	if isLogTrimmed || snapshot != disk.reportedSnapshot {
		disk.reportedSnapshot = string(*disk.snapshot)
		kind, text = host.SaveWithSnapshot, codec.TextOf(snapshot)
	}
	disk.stateLength = len(*state)
	clear(disk.sizes)
	host.Emit(kind, 0, 0, 0, codec.TextOf(host.View(*state)), text)
}

// SizeOf returns the size that saved bytes would have in gob. The build substitutes it for len in a persister's RaftStateSize.
func SizeOf(bytes []byte) int {
	at := unsafe.SliceData(bytes)
	size, isKnown := disk.sizes[at]
	if !isKnown {
		size = host.GobSize(codec.TextOf(host.View(bytes)))
	}
	if disk.sizes != nil && len(bytes) > 0 && at == unsafe.SliceData(*disk.state) {
		disk.sizes[at] = size
	}
	return size
}
