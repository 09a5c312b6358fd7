package realm

import (
	"math/rand/v2"
	"runtime"
)

// Begin randomly yields to other goroutines, depending on the seed. The build inserts it at the top of each function that a go
// statement starts. Otherwise, Go on WebAssembly would always start goroutines in the same order.
func Begin() {
	for rand.Uint32()%2 == 0 {
		runtime.Gosched()
	}
}
