package codec

import (
	"strconv"
	"strings"
)

// scanner reads compact JSON, without whitespace, as this package and JavaScript write it.
type scanner struct{ rest string }

// take consumes prefix if it comes next, and reports whether it did.
func (s *scanner) take(prefix string) bool {
	if !strings.HasPrefix(s.rest, prefix) {
		return false
	}
	s.rest = s.rest[len(prefix):]
	return true
}

func (s *scanner) next() byte {
	if s.rest == "" {
		fail("unexpected end of data")
	}
	return s.rest[0]
}

func (s *scanner) expect(sign byte) {
	if s.next() != sign {
		fail("wrong type: the data has %.30s", s.rest)
	}
	s.rest = s.rest[1:]
}

// more reports whether a list or an object has another member. It consumes the comma or the closing bracket.
func (s *scanner) more(end byte) bool {
	sign := s.next()
	if sign == end || sign == ',' {
		s.rest = s.rest[1:]
	}
	return sign != end
}

// word reads a number, true, false or null.
func (s *scanner) word() string {
	end := 0
	for end < len(s.rest) && s.rest[end] != ',' && s.rest[end] != '}' && s.rest[end] != ']' {
		end++
	}
	word := s.rest[:end]
	s.rest = s.rest[end:]
	return word
}

// text reads a string. The result may share memory with the input.
func (s *scanner) text() string {
	source := s.rest
	s.expect('"')
	isEscaped := false
	for i := 1; i < len(source); i++ {
		switch source[i] {
		case '\\':
			isEscaped = true
			i++
		case '"':
			s.rest = source[i+1:]
			if isEscaped {
				return unescaped(source[:i+1])
			}
			return source[1:i]
		}
	}
	fail("unexpected end of data")
	return ""
}

func unescaped(quoted string) string {
	text, err := strconv.Unquote(quoted)
	if err != nil {
		fail("bad data: %.30s", quoted)
	}
	return text
}

func (s *scanner) skip() {
	switch open := s.next(); open {
	case '"':
		s.text()
	case '[', '{':
		// In ASCII, a closing bracket's code is that of the opening bracket plus 2.
		for s.expect(open); s.more(open + 2); {
			if s.skip(); s.take(":") {
				s.skip()
			}
		}
	default:
		if s.word() == "" {
			fail("bad data: %.30s", s.rest)
		}
	}
}

// takeZero consumes 0, false, null, an empty string or an empty list, and reports whether it did.
func (s *scanner) takeZero() bool {
	switch s.next() {
	case '0':
		return !strings.HasPrefix(s.rest, "0.") && s.take("0")
	case '-':
		return !strings.HasPrefix(s.rest, "-0.") && s.take("-0")
	case 'f':
		return s.take("false")
	case '"':
		return s.take(`""`)
	case '[':
		return s.take("[]")
	}
	return s.take("null")
}
