#include "textflag.h"

// The register g points to the runtime's record of the running goroutine.
TEXT ·Current(SB), NOSPLIT, $0-8
	MOVD g, ret+0(FP)
	RET
