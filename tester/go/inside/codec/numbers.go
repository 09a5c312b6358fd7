package codec

import "hash/fnv"

// NumbersCommands is true for a Raft that assumes that commands are ints, as some courses allow. Such a Raft gets a
// number in place of each of the tester's string commands. Messages and saves are encoded with the string again, so
// that the tester finds its commands in them.
var NumbersCommands bool

// firstNumber is the lowest number that may stand for a string.
const firstNumber = 1 << 62

var numbered = map[int64]string{}

// Numbered returns the value that the Raft gets for a command. A string has the same number on every server.
func Numbered(command any) any {
	text, is := command.(string)
	if !is || !NumbersCommands {
		return command
	}
	hash := fnv.New64a()
	hash.Write([]byte(text))
	number := firstNumber | int64(hash.Sum64()>>2)
	numbered[number] = text
	return int(number)
}

// Unnumbered is the inverse of Numbered.
func Unnumbered(command any) any {
	if number, is := command.(int); is && number >= firstNumber {
		if text, is := numbered[int64(number)]; is {
			return text
		}
	}
	return command
}
