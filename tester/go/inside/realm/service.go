package realm

// This file is the service that the tester runs on top of a bare Raft in Lab 2. Like the course's tester, it reads
// applyCh, reports what is applied, and calls Snapshot and CondInstallSnapshot.

import (
	"reflect"
	"strconv"
	"time"

	"raftlab/codec"
	"raftlab/host"
	"raftlab/labrpc"
)

// The host supplies a snapshot within 5 ms after its last entry is applied, unless it has paused the server.
const snapshotWithin = 6 * time.Millisecond

// dueSnapshots passes the host's snapshots to the goroutine that reads applyCh.
var dueSnapshots = make(chan applyMsg, 64)

// Raft creates a Raft, and runs the Lab 2 service on top of it.
func Raft[Peers ~[]*labrpc.ClientEnd, Persister, Msg any, Channel ~chan Msg | ~chan<- Msg, Made any](
	construct func(Peers, int, Persister, Channel) Made, persister any, boot Boot,
) any {
	applyCh := make(chan Msg)
	go serve(applyCh, boot.Limit)
	made := construct(boot.Peers, boot.Me, persister.(Persister), Channel(applyCh))
	registerRaft(made)
	return made
}

// Variadic adapts a Make that also takes optional arguments. The course's tester passes none.
func Variadic[Peers, Persister, Channel, Option, Made any](
	construct func(Peers, int, Persister, Channel, ...Option) Made,
) func(Peers, int, Persister, Channel) Made {
	return func(peers Peers, me int, persister Persister, applyCh Channel) Made {
		return construct(peers, me, persister, applyCh)
	}
}

// serve reads applyCh. Like the course's service, it calls Snapshot before it reads the next message.
func serve[Msg any](applyCh chan Msg, every int) {
	fields := readerOf(reflect.TypeFor[Msg]())
	for {
		select {
		case due := <-dueSnapshots:
			takeSnapshot(due)
		case message, isOpen := <-applyCh:
			if !isOpen {
				return
			}
			receive(fields.read(reflect.ValueOf(message)), every)
		}
	}
}

// condInstaller is the interface of 2021 and 2022, in which the service asks Raft before it installs a snapshot.
type condInstaller interface {
	CondInstallSnapshot(term, index int, snapshot []byte) bool
}

// installer returns the Raft, if it has that interface and its course's service uses it.
func installer() (condInstaller, bool) {
	installing, is := as[condInstaller](ownRaft)
	return installing, is && !Skeleton.InstallsAtOnce
}

// receive handles one message from applyCh. The service takes a snapshot at each multiple of every, or never if that is
// 0.
func receive(m applyMsg, every int) {
	if m.isSnapshot && len(m.snapshot) > 0 {
		install(m)
	}
	if !m.isSnapshot && !m.isCommand && len(m.snapshot) > 0 {
		host.Warn("The service ignored an ApplyMsg with a Snapshot, because its SnapshotValid is false.")
	}
	if m.isSnapshot || !m.isCommand {
		return
	}
	// In the editions with CondInstallSnapshot, the service ignores entries that were in transit while it installed a snapshot.
	if _, is := installer(); is && 0 < m.index && m.index <= restored {
		return
	}
	reportCommand(m)
	// A snapshot may be due, and the host supplies its contents. Wait for it, so that Snapshot is called before the
	// next message is read.
	if wasSlow := waitIfSlow(); every > 0 && (wasSlow || m.index%every == 0) {
		select {
		case due := <-dueSnapshots:
			takeSnapshot(due)
		case <-time.After(snapshotWithin):
		}
	}
}

// install handles a snapshot from applyCh. In the editions with CondInstallSnapshot, it first asks Raft, which may
// refuse.
func install(m applyMsg) {
	if m.snapshotIndex < 1 {
		host.Tell(host.Misuse, "this server sends a snapshot whose SnapshotIndex is "+strconv.Itoa(m.snapshotIndex)+", but the log starts at index 1")
		return
	}
	<-ready
	if installing, is := installer(); is {
		defer endPendingCall(beginPendingCall())
		Pass(serviceCalls)
		if !installing.CondInstallSnapshot(m.term, m.snapshotIndex, m.snapshot) {
			return
		}
		if m.snapshotIndex < applied {
			host.Warn("CondInstallSnapshot returned true for a snapshot that is older than the last applied entry.")
		}
	}
	// A snapshot that ends at the last applied index changes nothing, and the course's service accepts it.
	if m.snapshotIndex != applied {
		reportSnapshot(m)
	}
}

func giveSnapshot(index int, text string) {
	go func() { dueSnapshots <- applyMsg{index: index, snapshot: codec.BytesOf(text)} }()
}

// snapshotted is the index of the last call to Snapshot. The course's service passes a higher index each time.
var snapshotted int

func takeSnapshot(due applyMsg) {
	<-ready
	compacting, is := as[interface{ Snapshot(int, []byte) }](ownRaft)
	if !is {
		host.Tell(host.Breach, "Raft has no method Snapshot(index int, snapshot []byte), which the course has required since 2021")
	} else if due.index > max(restored, snapshotted) {
		snapshotted = due.index
		defer endPendingCall(beginPendingCall())
		Pass(serviceCalls)
		compacting.Snapshot(due.index, due.snapshot)
	}
}
