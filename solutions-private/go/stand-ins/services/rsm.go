// The tests add this file to the state machine layer, whose MakeRSM calls begin().
package rsm

import (
	"bytes"
	"fmt"

	"6.5840/labgob"
)

func begin(counter StateMachine) {
	values := []any{Op{}, Inc{}, IncRep{N: 1}, Null{}, NullRep{}, Dec{}}
	fmt.Println("line", "counter-types", labgob.NewEncoder(new(bytes.Buffer)).Encode(values) == nil)
	before := counter.Snapshot()
	fmt.Println("line", "null-request", counter.DoOp(Null{}) == NullRep{} && bytes.Equal(counter.Snapshot(), before))
}
