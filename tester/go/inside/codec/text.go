// Package codec encodes values with the semantics of encoding/gob, but as JSON, so that traces are readable.
//
// Like gob, it omits unexported fields, requires types in interfaces to be registered, follows pointers, and leaves a target
// field unchanged if the source field is zero.
package codec

import (
	"encoding/base64"
	"strings"
	"unicode/utf8"
)

// marker precedes the base64 form of bytes that aren't valid UTF-8.
const marker = "base64:"

// Separator follows each `"name":value` pair that a labgob encoder writes.
const Separator = ",\n"

const objectEnd = "\n}"

// TextOf returns the string that represents these bytes in a trace. The output of labgob becomes a single JSON object.
func TextOf(bytes string) string {
	if isObject(bytes) {
		return marked(bytes)
	}
	if strings.HasPrefix(bytes, `"`) && strings.HasSuffix(bytes, Separator) && utf8.ValidString(bytes) {
		return "{" + bytes[:len(bytes)-len(Separator)] + objectEnd
	}
	return plain(bytes)
}

// BytesOf is the inverse of TextOf. It returns nil for an empty string.
func BytesOf(text string) []byte {
	if text == "" {
		return nil
	}
	if isObject(text) {
		return []byte(text[1:len(text)-len(objectEnd)] + Separator)
	}
	return []byte(unmarked(text))
}

// isObject reports whether text has the form that TextOf gives to the output of labgob.
func isObject(text string) bool {
	return strings.HasPrefix(text, `{"`) && strings.HasSuffix(text, objectEnd)
}

// plain returns the bytes as they are, or in base64 if they aren't valid UTF-8 or would look like base64 themselves.
func plain(bytes string) string {
	if strings.HasPrefix(bytes, marker) || !utf8.ValidString(bytes) {
		return marked(bytes)
	}
	return bytes
}

func marked(bytes string) string {
	return marker + base64.StdEncoding.EncodeToString([]byte(bytes))
}

func unmarked(text string) string {
	if rest, is := strings.CutPrefix(text, marker); is {
		if bytes, err := base64.StdEncoding.DecodeString(rest); err == nil {
			return string(bytes)
		}
	}
	return text
}

// Quote appends a UTF-8 string, quoted as JavaScript's JSON.stringify would quote it.
func Quote(out []byte, text string) []byte {
	const special, letters, digits = "\"\\\b\f\n\r\t", `"\bfnrt`, "0123456789abcdef"
	out = append(out, '"')
	from := 0
	for i := 0; i < len(text); i++ {
		c := text[i]
		if c >= ' ' && c != '"' && c != '\\' {
			continue
		}
		out = append(out, text[from:i]...)
		from = i + 1
		if at := strings.IndexByte(special, c); at >= 0 {
			out = append(out, '\\', letters[at])
		} else {
			out = append(out, '\\', 'u', '0', '0', digits[c>>4], digits[c&15])
		}
	}
	return append(append(out, text[from:]...), '"')
}
