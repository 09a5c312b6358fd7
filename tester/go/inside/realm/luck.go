package realm

// This file lets the host replace a server's random draws with unlucky ones (tester/engine/sim/luck.ts). The build
// passes each draw through these functions (adapter/rewrite/draws.go).

import "raftlab/host"

// boundMax is the largest bound of a draw that may be replaced. It exceeds any timeout in nanoseconds, so a larger draw
// is an id.
const boundMax = 1 << 40

// latestBound is the exclusive upper bound of the draw that is being evaluated.
var latestBound int64

// Bound notes the bound of a draw, and returns it.
func Bound(bound int64) int64 {
	latestBound = bound
	return bound
}

// Drawn returns the value of a draw below the latest bound, or an unlucky one.
func Drawn(value int64) int64 {
	if value < 0 || value >= latestBound || latestBound > boundMax {
		return value
	}
	bound := float64(latestBound)
	if unlucky := host.Unlucky(float64(value) / bound); unlucky >= 0 {
		return int64(unlucky * bound)
	}
	return value
}

// Fraction returns the value of a draw in [0, 1), or an unlucky one.
func Fraction(value float64) float64 {
	if unlucky := host.Unlucky(value); unlucky >= 0 {
		return unlucky
	}
	return value
}
