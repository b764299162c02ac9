// Judges a history from histories.py with Porcupine, which is a library and reads no files itself.
// The exit code is 0 if the history is linearizable, 1 if it is not, and 2 for bad input.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"strings"

	"github.com/anishathalye/porcupine"
)

type event struct {
	Process int    `json:"process"`
	Type    string `json:"type"`
	F       string `json:"f"`
	Key     string `json:"key"`
	Value   string `json:"value"`
}

// The input of an operation is its completion, which has the value that was written or read.
var store = porcupine.Model{
	Partition: func(history []porcupine.Operation) (parts [][]porcupine.Operation) {
		byKey := map[string][]porcupine.Operation{}
		for _, operation := range history {
			key := operation.Input.(*event).Key
			byKey[key] = append(byKey[key], operation)
		}
		for _, part := range byKey {
			parts = append(parts, part)
		}
		return parts
	},
	Init: func() any { return "" },
	Step: func(state, input, _ any) (bool, any) {
		e := input.(*event)
		if e.F == "put" {
			return true, e.Value
		}
		return e.Value == state.(string), state
	},
}

func parseJSON(line []byte) *event {
	var e event
	must(json.Unmarshal(line, &e))
	return &e
}

// splitEDN is not a parser: it cuts the generator's lines at their spaces, so that reading costs Porcupine next to nothing.
func splitEDN(line []byte) *event {
	var values [5]string
	rest := string(line)
	for i := range values {
		_, rest, _ = strings.Cut(rest, " ")
		values[i], rest, _ = strings.Cut(rest, " ")
		values[i] = strings.Trim(values[i], `:",}`)
	}
	process, err := strconv.Atoi(values[0])
	must(err)
	return &event{process, values[1], values[2], values[3], values[4]}
}

func must(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
}

func main() {
	file, err := os.Open(os.Args[1])
	must(err)
	read := parseJSON
	if strings.HasSuffix(file.Name(), ".edn") {
		read = splitEDN
	}

	var history []porcupine.Operation
	calledAt := map[int]int64{}
	lines := bufio.NewScanner(file)
	lines.Buffer(make([]byte, 1<<16), 1<<16)
	for now := int64(0); lines.Scan(); now++ {
		if e := read(lines.Bytes()); e.Type == "invoke" {
			calledAt[e.Process] = now
		} else {
			history = append(history, porcupine.Operation{ClientId: e.Process, Input: e, Call: calledAt[e.Process], Return: now})
		}
	}
	must(lines.Err())

	fmt.Println(len(history), "operations")
	if !porcupine.CheckOperations(store, history) {
		os.Exit(1)
	}
}
