// Package uuid replaces github.com/google/uuid, which many solutions use for ids. It creates only random UUIDs.
package uuid

import (
	"crypto/rand"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"strings"
)

// UUID is a 128-bit identifier, as defined in RFC 9562.
type UUID [16]byte

// Nil is the id whose bits are all zero.
var Nil UUID

// New returns a random (version 4) UUID.
func New() (id UUID) {
	rand.Read(id[:])
	id[6], id[8] = id[6]&0x0f|0x40, id[8]&0x3f|0x80
	return id
}

// NewRandom is like New, but also returns an error, which is always nil.
func NewRandom() (UUID, error) { return New(), nil }

// NewUUID returns a random UUID here, because the real function needs a network interface.
func NewUUID() (UUID, error) { return NewRandom() }

// NewString returns a random id as text.
func NewString() string { return New().String() }

// Must returns the id, or panics with the error.
func Must(id UUID, err error) UUID {
	if err != nil {
		panic(err)
	}
	return id
}

// Parse parses the output of String.
func Parse(text string) (id UUID, err error) {
	bytes, err := hex.DecodeString(strings.ReplaceAll(text, "-", ""))
	if err == nil {
		err = id.UnmarshalBinary(bytes)
	}
	return id, err
}

// MustParse is like Parse, but panics on an error.
func MustParse(text string) UUID { return Must(Parse(text)) }

func (id UUID) String() string {
	digits := hex.EncodeToString(id[:])
	return digits[:8] + "-" + digits[8:12] + "-" + digits[12:16] + "-" + digits[16:20] + "-" + digits[20:]
}

// ID returns the first four bytes as a number.
func (id UUID) ID() uint32 { return binary.BigEndian.Uint32(id[:]) }

// MarshalBinary returns the 16 bytes.
func (id UUID) MarshalBinary() ([]byte, error) { return id[:], nil }

// UnmarshalBinary decodes the output of MarshalBinary.
func (id *UUID) UnmarshalBinary(bytes []byte) error {
	if len(bytes) != len(id) {
		return errors.New("a UUID has 16 bytes")
	}
	copy(id[:], bytes)
	return nil
}

// MarshalText returns the id as String does.
func (id UUID) MarshalText() ([]byte, error) { return []byte(id.String()), nil }

// UnmarshalText parses the output of MarshalText.
func (id *UUID) UnmarshalText(text []byte) (err error) {
	*id, err = Parse(string(text))
	return err
}
