// Package random holds the random helpers that several of the course's packages declare under different names.
package random

import "math/rand/v2"

// RandomText returns a random URL-safe string of the given length.
func RandomText(length int) string {
	const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
	text := make([]byte, length)
	for i := range text {
		text[i] = alphabet[rand.IntN(len(alphabet))]
	}
	return string(text)
}

// RandomSeed returns a random number in [0, 1<<62).
func RandomSeed() int64 { return rand.Int64N(1 << 62) }

// Shuffled returns a copy of a list in a random order.
func Shuffled[T any](list []T) []T {
	copied := append([]T{}, list...)
	rand.Shuffle(len(copied), func(i, j int) { copied[i], copied[j] = copied[j], copied[i] })
	return copied
}
