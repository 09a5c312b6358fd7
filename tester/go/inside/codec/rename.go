package codec

// Renamed returns a struct's JSON with its top-level fields renamed. The values are unchanged.
func Renamed(json string, nameOf func(string) string) string {
	s := scanner{json}
	if !s.take("{") {
		return json
	}
	out := append(make([]byte, 0, len(json)+8), '{')
	for s.more('}') {
		if len(out) > 1 {
			out = append(out, ',')
		}
		out = Quote(out, nameOf(s.text()))
		from := s.rest
		s.expect(':')
		s.skip()
		out = append(out, from[:len(from)-len(s.rest)]...)
	}
	return string(append(out, '}'))
}
