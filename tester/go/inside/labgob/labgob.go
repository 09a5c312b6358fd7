// Package labgob replaces the course's labgob. It writes each value on its own line, as a name followed by JSON.
//
// Gob refuses to decode a value into an incompatible type. To check that, a line starts with an extra pair that holds the value's
// shape, unless the value is an int, a string or a bool. Both pairs have the same name, so a JSON parser keeps only the second:
// `"log":"[]{Term int}","log":[{"Term":1}],`.
package labgob

import (
	"bufio"
	"errors"
	"io"
	"reflect"
	"strconv"
	"strings"

	"raftlab/codec"
	"raftlab/host"
)

// LabEncoder writes values to a stream.
type LabEncoder struct {
	to io.Writer
	// The number of times that each name has been used.
	uses map[string]int
}

// NewEncoder returns an encoder that writes to w.
func NewEncoder(w io.Writer) *LabEncoder {
	return &LabEncoder{w, map[string]int{}}
}

// Encode writes one value.
func (e *LabEncoder) Encode(value any) error {
	return e.EncodeAs("value", value)
}

// EncodeValue writes one value.
func (e *LabEncoder) EncodeValue(value reflect.Value) error {
	return e.write("value", value)
}

// EncodeAs writes one value under a name, which only makes traces easier to read. The build rewrites Encode calls to use it.
func (e *LabEncoder) EncodeAs(name string, value any) error {
	return e.write(name, reflect.ValueOf(value))
}

// spare is the previous line's buffer. It is reused because every save encodes the whole log.
var spare []byte

func (e *LabEncoder) write(name string, value reflect.Value) error {
	if e.uses[name]++; e.uses[name] > 1 {
		name += " " + strconv.Itoa(e.uses[name])
	}
	line := spare[:0]
	spare = nil
	if shape := codec.ShapeOf(value); shape != "" && shape != "int" && shape != "string" && shape != "bool" {
		line = append(codec.Quote(append(codec.Quote(line, name), ':'), shape), ',')
	}
	line, err := codec.Encode(append(codec.Quote(line, name), ':'), value)
	if err != nil {
		host.Warn("Encode wrote nothing and returned this error: " + err.Error() + ".")
		return err
	}
	line = append(line, codec.Separator...)
	_, err = e.to.Write(line)
	spare = line
	return err
}

type lineReader interface {
	ReadString(end byte) (string, error)
}

// LabDecoder reads values from a stream, in the order in which they were written.
type LabDecoder struct{ from lineReader }

// NewDecoder returns a decoder that reads from r.
func NewDecoder(r io.Reader) *LabDecoder {
	if lines, is := r.(lineReader); is {
		return &LabDecoder{lines}
	}
	if bytes, is := r.(io.ByteReader); is {
		return &LabDecoder{byteByByte{bytes}}
	}
	return &LabDecoder{bufio.NewReader(r)}
}

// byteByByte never reads past the end of a line, because the caller may read the rest of the stream itself.
type byteByByte struct{ io.ByteReader }

func (r byteByByte) ReadString(end byte) (string, error) {
	var line strings.Builder
	for {
		next, err := r.ReadByte()
		if err != nil {
			return line.String(), err
		}
		if line.WriteByte(next); next == end {
			return line.String(), nil
		}
	}
}

// Decode reads the next value, and stores it through the pointer.
func (d *LabDecoder) Decode(pointer any) error {
	return d.DecodeValue(reflect.ValueOf(pointer))
}

// DecodeValue is like Decode, but takes a reflect.Value.
func (d *LabDecoder) DecodeValue(target reflect.Value) error {
	if target.IsValid() && !target.CanSet() && (target.Kind() != reflect.Pointer || target.IsNil()) {
		// Return the error for an invalid target before consuming any input.
		return codec.Decode("", "", target)
	}
	line, err := d.from.ReadString('\n')
	if line == "" {
		return err
	}
	name, json, hasName := strings.Cut(line, `":`)
	if !hasName || name == "" || name[0] != '"' {
		return errors.New("gob: these bytes weren't written by labgob")
	}
	json, isWhole := strings.CutSuffix(json, codec.Separator)
	if !isWhole || json == "" {
		return io.ErrUnexpectedEOF
	}
	shape, json := withoutShape(name, json)
	return codec.Decode(json, shape, target)
}

// withoutShape splits the rest of a line, after its first name, into the shape and the value.
func withoutShape(name, rest string) (shape, json string) {
	switch rest[0] {
	case 't', 'f':
		return "bool", rest
	case '"':
		// This can't match inside a string value, where quotes are escaped.
		if shape, json, is := strings.Cut(rest[1:], `",`+name+`":`); is {
			return shape, json
		}
		return "string", rest
	}
	return "int", rest
}

// Register allows values of this type in interfaces.
func Register(value any) {
	typ := reflect.TypeOf(value)
	if typ.PkgPath() == "" {
		codec.Register(typ.String(), typ)
	} else {
		codec.Register(typ.PkgPath()+"."+typ.Name(), typ)
	}
}

// RegisterName is like Register, but uses the given name.
func RegisterName(name string, value any) {
	codec.Register(name, reflect.TypeOf(value))
}
