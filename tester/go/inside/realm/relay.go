package realm

// This file lets the tester see what a Raft applies when a student's service reads applyCh. A relay goroutine sits
// between the two. In a run with stalls (injected delays), a sender also waits until the service has accepted its
// message, as it would without the relay.

import (
	"reflect"
	"runtime"
	"time"
)

// How often the sender in a select checks whether its message has been accepted.
const selectedEvery = 10 * time.Millisecond

// Under a service, Raft sends on a channel of the tester, which reports each message and then forwards it to the real applyCh.
var (
	isWatching bool
	watched    reflect.Value
	// The numbers of messages that Raft has begun to send, that the relay has received, and that the real applyCh has accepted.
	sent, received, forwarded int
	// Maps a message's number to the channel on which its sender waits until the relay releases it.
	senders = map[int]chan struct{}{}
)

// Watch replaces the applyCh that pointer points to, and starts the relay.
func Watch(pointer any) {
	// One constructor may call another.
	if isWatching {
		return
	}
	isWatching = true
	parameter := reflect.ValueOf(pointer).Elem()
	applyCh, message := reflect.ValueOf(parameter.Interface()), parameter.Type().Elem()
	// Use the same capacity, so that a send blocks here only if it would block on the service's channel.
	watched = reflect.MakeChan(reflect.ChanOf(reflect.BothDir, message), applyCh.Cap())
	parameter.Set(watched)
	go func() {
		w := watcher{fields: readerOf(message), skipped: map[int]bool{}}
		for each, isOpen := watched.Recv(); isOpen; each, isOpen = watched.Recv() {
			received++
			w.watch(each)
			applyCh.Send(each)
			releaseSender()
			waitIfSlow()
		}
		applyCh.Close()
	}()
}

func releaseSender() {
	forwarded++
	if sender := senders[forwarded]; sender != nil {
		delete(senders, forwarded)
		<-sender
	}
}

// Sending precedes a send statement (adapter/rewrite/apply.go). It returns the message's number, or 0 for another channel.
func Sending(channel any) int {
	if !isWatching || reflect.ValueOf(channel).Pointer() != watched.Pointer() {
		return 0
	}
	// A send in a select gets no number, so catch up with those.
	sent = max(sent, received+watched.Len()) + 1
	return sent
}

// Sent follows that statement. In a run with stalls, it blocks for as long as a send on the real applyCh would.
func Sent(number int) {
	if mayStall && isConstructed && number > forwarded {
		senders[number] = make(chan struct{})
		// This is a send, so that the report of a deadlock describes the student's statement.
		senders[number] <- struct{}{}
	}
}

// Selected begins the case of a select that has sent a message. In a run with stalls, it waits until the real applyCh has accepted
// the message, as if the goroutine had been delayed before the select. It gives up once no goroutine is stalled, because the
// select may have another case, and the service may need a lock that the sender holds.
func Selected() {
	if !mayStall || !isConstructed || !isWatching {
		return
	}
	// Let the relay count the message.
	runtime.Gosched()
	for number := received + watched.Len(); forwarded < number; {
		if time.Sleep(selectedEvery); len(stalled) == 0 {
			return
		}
	}
}
