package table

import (
	"bytes"

	"6.5840/labgob"
)

// Encode returns the bytes of a table, or of a state that holds tables.
func Encode(state any) []byte {
	var data bytes.Buffer
	if err := labgob.NewEncoder(&data).Encode(state); err != nil {
		panic(err)
	}
	return data.Bytes()
}

// Decode reverses Encode. It fills a new variable, because gob would merge the bytes into a used one.
func Decode[State any](data []byte) State {
	var state State
	if err := labgob.NewDecoder(bytes.NewReader(data)).Decode(&state); err != nil {
		panic(err)
	}
	return state
}
