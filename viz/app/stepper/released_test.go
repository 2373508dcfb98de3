package stepper

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/suite"
)

// eachReleased reads a file whose lines have a scene, and then fields of the form NAME=MEANING.
func eachReleased(t *testing.T, file string, check func(s *Stepper, scene, name, want string)) {
	text, err := os.ReadFile("../../../tests/testdata/released/" + file)
	require.NoError(t, err)
	for i, line := range strings.Split(strings.TrimSpace(string(text)), "\n") {
		if !suite.Full && i%20 != 0 {
			continue
		}
		fields := strings.Fields(line)
		s := atSceneWithout(t, fields[0])
		for _, field := range fields[1:] {
			name, want, _ := strings.Cut(field, "=")
			check(s, fields[0], name, want)
		}
	}
}

// family is what a turn's name has kept since the release.
func family(name string) string {
	name, _, _ = strings.Cut(name, "-")
	return strings.Replace(name, "copy", "fetch", 1)
}

func TestAReleasedAddressOpensItsMessageOrDecision(t *testing.T) {
	for _, release := range []string{"8a5aeb5a", "a8dde53f"} {
		eachReleased(t, release+"/addresses.txt", func(s *Stepper, scene, address, want string) {
			require.NoError(t, s.Open(address))
			p := s.current()
			got := string(p.Name)
			if p.Message != nil {
				got = fmt.Sprint(p.From, ">", p.Message.API)
			}
			assert.Equal(t, address+" "+family(want), p.Address.String()+" "+family(got), scene)
		})
	}
}

func TestAReleasedWhatIfStrikesTheSameNodeAtTheSameStep(t *testing.T) {
	eachReleased(t, "a8dde53f/faults.txt", func(s *Stepper, scene, fault, want string) {
		branch, err := s.WithFault(fault)
		require.NoError(t, err, "%s %s", scene, fault)
		_, verb, _ := strings.Cut(fault, ":")
		var commands []string
		for _, entry := range branch.Head.Run.Timeline.Journal().Lines {
			commands = append(commands, fmt.Sprint(entry.Text, "@", entry.At))
		}
		assert.Contains(t, commands, verb+" "+want, "%s %s", scene, fault)
	})
}
