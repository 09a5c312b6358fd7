// Package host connects the WebAssembly module of a server or a client to the host, which is the tester's TypeScript
// side. It wraps the functions that tester/go/wasm/imports.ts provides. All that the module tells the host, such as an
// RPC, a save or a warning, is an effect.
package host

import (
	"os"
	"syscall"
	"unsafe"
)

// Kind is the kind of an effect. tester/go/wasm/protocol.ts has the same list, and defines the arguments of each kind.
type Kind int32

const (
	Send Kind = iota
	Answer
	Save
	SaveWithSnapshot
	Apply
	ApplySnapshot
	Started
	State
	Done
	DoneWithValue
	Warning
	Misuse
	NoHandler
	Breach
	Layout
	Goroutines
	HoldTimers
	Doubt
	receiver
	CrashDoubt
)

//go:wasmimport raftlab effect
//go:noescape
func effect(kind int32, a, b, c float64, first, second string)

//go:wasmimport raftlab textSize
func textSize(position int32) int32

//go:wasmimport raftlab readText
//go:noescape
func readText(position int32, into unsafe.Pointer)

//go:wasmimport raftlab gobSize
//go:noescape
func gobSize(text string) int32

//go:wasmimport raftlab pass
func pass(point, goroutine int32) int32

// Unlucky returns the fraction that replaces a fair random one in [0, 1), or a negative number if that stays as it is.
//
//go:wasmimport raftlab unlucky
func Unlucky(fair float64) float64

// Pass reports that a goroutine is at a scheduling point. It returns the number of a stall if the host wants to delay
// the goroutine there, or 0 if it may continue.
func Pass(point int, goroutine uintptr) int {
	return int(pass(int32(point), int32(goroutine)))
}

// Emitted counts the effects so far.
var Emitted int

// Emit sends one effect to the host.
func Emit(kind Kind, a, b, c int, first, second string) {
	Emitted++
	effect(int32(kind), float64(a), float64(b), float64(c), first, second)
}

// PointTo tells the host where a receiver of RPCs and its type are in memory. That isn't counted as an effect.
func PointTo(class string, address, typ uintptr) {
	effect(int32(receiver), float64(address), float64(typ), 0, class, "")
}

// Tell emits an effect whose only argument is a string.
func Tell(kind Kind, text string) {
	Emit(kind, 0, 0, 0, text, "")
}

// Text returns a string argument of the current event.
func Text(position int) string {
	bytes := make([]byte, textSize(int32(position)))
	readText(int32(position), unsafe.Pointer(unsafe.SliceData(bytes)))
	return View(bytes)
}

// View returns bytes as a string without copying them. They must not be modified while the string is in use.
func View(bytes []byte) string {
	return unsafe.String(unsafe.SliceData(bytes), len(bytes))
}

// GobSize returns the size that the saved data would have in gob, in bytes.
func GobSize(text string) int {
	return int(gobSize(text))
}

var (
	warned = map[string]bool{}
	idle   *os.File
	signal [1]byte
)

// Warn emits a warning. Each distinct warning is emitted once per boot.
func Warn(text string) {
	emitOnce(Warning, text)
}

// WarnOfDoubt emits a warning that the kit may cause a failure of this program. The grader then withholds the grade.
func WarnOfDoubt(text string) {
	emitOnce(Doubt, text)
}

func emitOnce(kind Kind, text string) {
	if !warned[text] {
		warned[text] = true
		Tell(kind, text)
	}
}

func init() {
	// From now on only the runtime writes to descriptor 2, so the host can distinguish a panic from a print.
	*os.Stderr = *os.Stdout
	syscall.SetNonblock(0, true)
	idle = os.NewFile(0, "idle")
}

// Idle returns once all other goroutines are blocked. The host completes this read when the runtime is about to sleep.
func Idle() {
	idle.Read(signal[:])
}
