package stepper

import (
	"cmp"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/book/migrate"
	"highwater/tests/support/suite"
)

// migrated is today's form of a step or a fault in a released link.
func migrated(t *testing.T, scene, key, value string) string {
	id, _, _ := strings.Cut(scene, "/")
	l, err := migrate.Link(link.To(id).With("v", "12").With(key, value),
		func(string) *lesson.Lesson { return nil })
	require.NoError(t, err)
	return l.Get(key)
}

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
	// A step that today's history lacks leads to the next one: mail-2 finds no committed offset.
	instead := map[string]string{"partitions/readers 21.0.0.1": "member-fetched"}
	for _, release := range []string{"8a5aeb5a", "a8dde53f"} {
		eachReleased(t, release+"/addresses.txt", func(s *Stepper, scene, address, want string) {
			place := migrated(t, scene, "steps", address)
			require.NoError(t, s.Open(place))
			p := s.current()
			got := string(p.Name)
			if p.Message != nil {
				got = fmt.Sprint(p.From, ">", p.Message.API)
			}
			want = cmp.Or(instead[scene+" "+address], want)
			assert.Equal(t, family(want), family(got), "%s %s", scene, address)
			if place == address {
				assert.Equal(t, address, p.Address.String(), scene)
			}
		})
	}
}

func TestAReleasedWhatIfStrikesTheSameNodeAtTheSameStep(t *testing.T) {
	eachReleased(t, "a8dde53f/faults.txt", func(s *Stepper, scene, fault, want string) {
		today := migrated(t, scene, "whatif", fault)
		branch, err := s.WithFault(today)
		require.NoError(t, err, "%s %s", scene, fault)
		_, verb, _ := strings.Cut(fault, ":")
		var commands []string
		for _, entry := range branch.Head.Run.Timeline.Journal().Lines {
			commands = append(commands, fmt.Sprint(entry.Text, "@", entry.At))
		}
		if today != fault { // its steps have other numbers
			node, _, _ := strings.Cut(want, "@")
			want = fmt.Sprint(node, "@", branch.fault.Step)
		}
		assert.Contains(t, commands, verb+" "+want, "%s %s", scene, fault)
	})
}
