// The tests add this file to the lock, whose MakeLock calls begin().
package lock

import (
	"fmt"

	kvsrv "6.5840/kvsrv1"
	kvtest "6.5840/kvtest1"
)

func begin(ck kvtest.IKVClerk) {
	wrapper := ck.(*kvtest.TestClerk)
	_, isOwn := wrapper.IKVClerk.(*kvsrv.Clerk)
	fmt.Println("line", "lock-clerk", isOwn && wrapper.Clnt != nil)
}
