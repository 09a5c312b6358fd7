// Package gob replaces encoding/gob. The course's labgob is a thin wrapper around gob, so the two share a format and a registry.
package gob

import (
	"io"

	"raftlab/labgob"
)

// Encoder writes values to a stream.
type Encoder = labgob.LabEncoder

// Decoder reads values from a stream.
type Decoder = labgob.LabDecoder

// GobEncoder is implemented by types that encode themselves.
type GobEncoder interface{ GobEncode() ([]byte, error) }

// GobDecoder is implemented by types that decode themselves.
type GobDecoder interface{ GobDecode([]byte) error }

// NewEncoder returns an encoder that writes to w.
func NewEncoder(w io.Writer) *Encoder { return labgob.NewEncoder(w) }

// NewDecoder returns a decoder that reads from r.
func NewDecoder(r io.Reader) *Decoder { return labgob.NewDecoder(r) }

// Register allows values of this type in interfaces.
func Register(value any) { labgob.Register(value) }

// RegisterName is like Register, but uses the given name.
func RegisterName(name string, value any) { labgob.RegisterName(name, value) }
