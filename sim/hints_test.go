package sim_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim"
	"highwater/sim/line"
	"highwater/sim/settings"
)

const everyKindOfName = "cluster brokers=2 racks=(r1, r2) mirror.version=1; " +
	"cluster mirror.version=1; topic t; topic u; producer p; producer gone; crash gone; " +
	"consume k t; consumer c t group=g; mirrormaker mm from=1 on=2 topics=(t); " +
	"mirror ab start from=1 on=2 topics=(u); wait 5s"

// refusalOf is the error of a command on a copy of a run, or nil.
func refusalOf(r *sim.Run, command string) error {
	l, err := line.Parse(command)
	if err != nil {
		return err
	}
	c, err := l.Command()
	if err != nil {
		return err
	}
	_, err = sim.Do(r.Clone(), c)
	return err
}

func runOf(t *testing.T, commands string) *sim.Run {
	r := sim.NewRun()
	endure(t, r, strings.Split(commands, "; ")...)
	return r
}

func assertSuggestsAnother(t *testing.T, command string, err error) {
	if e, isLine := errors.AsType[*line.Error](err); isLine && e.Hint != "" {
		assert.NotEqual(t, e.Got, e.Hint, "%s: %v", command, err)
	}
}

// withName lists commands of a verb that have a name in each of its places in turn.
func withName(v *line.Verb, name string) (commands []string) {
	for _, chosen := range v.Args {
		variants := []string{v.Name}
		for _, spec := range v.Args {
			values := spec.Choices
			switch {
			case spec.Name == chosen.Name:
				values = []string{name}
			case !spec.Must:
				continue
			case values == nil:
				values = []string{"t", "p", "b1", "1", "1s"}
			}
			var longer []string
			for _, start := range variants {
				for _, value := range values {
					if !spec.Place {
						value = spec.Name + "=" + value
					}
					longer = append(longer, start+" "+value)
				}
			}
			variants = longer
		}
		for _, command := range variants {
			commands = append(commands, command, command+" "+chosen.Name+" "+chosen.Name)
		}
	}
	return commands
}

func TestNoErrorSuggestsOrDeniesAName(t *testing.T) {
	r, clients := runOf(t, everyKindOfName), []string{"p", "gone", "k", "c", "mm"}
	for _, v := range line.Verbs() {
		if v.Group != line.OnWorld {
			continue
		}
		for _, name := range append([]string{"t", "A.t", "g", "ab", "r1", "b1"}, clients...) {
			for _, command := range withName(&v, name) {
				err := refusalOf(r, command)
				assertSuggestsAnother(t, command, err)
				e, isLine := errors.AsType[*line.Error](err)
				if isLine && e.Key == line.ErrNoClient {
					assert.NotContains(t, clients, e.Got, command)
				}
			}
		}
	}
}

func TestNoErrorSuggestsTheTypedSetting(t *testing.T) {
	r := runOf(t, everyKindOfName)
	names := slices.Concat(settings.Broker.Names(), settings.Topic.Names(),
		settings.Producer.Names(), settings.Consumer.Names(), settings.MirrorMaker.Names())
	for _, start := range []string{"cluster ", "configure ", "topic new ", "alter t ",
		"producer new ", "restart p ", "consumer new t group=h ", "restart c ", "consume k t ",
		"restart mm ", "restart mm A.consumer.", "restart mm A->B.", "restart mm B.",
		"mirror new create from=1 on=2 "} {
		for _, name := range names {
			command := start + name + "=x"
			assertSuggestsAnother(t, command, refusalOf(r, command))
		}
	}
}

func TestAnArgumentInTheWrongFormIsShownInTheRightOne(t *testing.T) {
	r := runOf(t, everyKindOfName)
	assert.Regexp(t, `"tombstone=true".*did you mean tombstone\?`,
		refusalOf(r, "send p t tombstone=true"))
	assert.ErrorContains(t, refusalOf(r, "send p t count"), "did you mean count=N?")
}

func TestACommandSaysThatItIsNotForMirrorMaker(t *testing.T) {
	r := runOf(t, everyKindOfName)
	for _, command := range []string{"drop-response %s", "drop-request %s", "flush %s",
		"disconnect %s b1", "send %s t", "txn %s begin"} {
		require.EqualError(t, refusalOf(r, fmt.Sprintf(command, "mm")),
			`"mm" is a MirrorMaker 2, and this command does not apply to it`, command)
	}
}

func TestAClientsMissingTopicSaysThatAutoCreationIsOff(t *testing.T) {
	r := runOf(t, "cluster auto.create.topics.enable=false; producer p")
	for _, command := range []string{"send p t", "produce p t", "traffic p t", "consume k t",
		"consumer d t group=h"} {
		require.ErrorContains(t, refusalOf(r, command), "automatic creation is off", command)
	}
	require.EqualError(t, refusalOf(r, "delete-topic refunds"), `there is no topic "refunds"`)
}
