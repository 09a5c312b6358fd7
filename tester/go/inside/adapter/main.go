// The adapter reads a submission's Go files, and rewrites them for the simulator. It never runs them.
// tester/go/toolchain/adapter.ts builds it for the host's machine, and calls it:
//
//	adapter summarize|rewrite REQUEST.json ANSWER.json
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"

	"adapter/rewrite"
	"adapter/summary"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(args []string) error {
	switch {
	case len(args) == 3 && args[0] == "summarize":
		return answer(summary.Files, args[1], args[2])
	case len(args) == 3 && args[0] == "rewrite":
		return answer(rewrite.Program, args[1], args[2])
	}
	return errors.New("usage: adapter summarize|rewrite REQUEST.json ANSWER.json")
}

func answer[Request, Answer any](command func(Request) Answer, from, to string) error {
	text, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	var request Request
	if err = json.Unmarshal(text, &request); err != nil {
		return err
	}
	if text, err = json.Marshal(command(request)); err != nil {
		return err
	}
	return os.WriteFile(to, text, 0o600)
}
