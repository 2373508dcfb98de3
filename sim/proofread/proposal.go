package proofread

import (
	"errors"
	"slices"
	"strings"

	"highwater/sim/line"
	"highwater/sim/world"
	"highwater/text/secret"
)

// Mistake is a refused command among all those of its history.
type Mistake struct {
	Commands []string
	// At is the index of the refused command, and World is the result of the commands before it.
	At    int
	World *world.World
	Err   error
}

// Proposal is a guess at what a Mistake meant. It may not work, or reveal the next mistake.
type Proposal struct {
	// Changes are in the order of the commands. Only properties and scales change later ones.
	Changes []Change
	// Text explains the proposal, where the changes alone would not be clear.
	Text Text
	// Cost is higher for a less likely guess, and at least 1.
	Cost int
}

// Change replaces the command at index At with one or more commands.
type Change struct {
	At       int
	Commands []string
}

// lastResort is the cost of a proposal that gives up a part of what was typed.
const lastResort = 8

// guesser collects the proposals for one mistake, the likeliest first.
type guesser struct {
	Mistake
	words words
	err   line.Error // zero for an error of another type
	found []Proposal
}

// Proposals lists what a refused command may have meant.
func Proposals(m Mistake) []Proposal {
	g := guesser{Mistake: m, words: split(m.Commands[m.At])}
	if e, ok := errors.AsType[*line.Error](m.Err); ok {
		g.err = *e
	}
	if isProperties(g.words) {
		g.guessProperties()
		return g.found
	}
	g.guessVerb()
	if isCommand(g.words[0]) {
		g.guessFromWorld()
		g.guessArgument()
	}
	return g.found
}

const usualVerbs = "`cluster`, `topic`, `producer`, `produce`, `txn`, `consumer`, `consume`, " +
	"`wait`, `kill`, `start`, `cut`, `drop-response`"

// isCommand reports whether a history takes a verb.
func isCommand(name string) bool {
	verb, ok := line.Find(name)
	return ok && verb.Group != line.OnSession && name != "help"
}

// Explain turns a mistake's error into a remark. The remark recommends only the offer, which may be
// empty, and commands that are allowed in a history.
func Explain(command string, err error, offer []string) Remark {
	e, isLine := errors.AsType[*line.Error](err)
	name := split(command)[0]
	_, isKnown := line.Find(name)
	switch {
	case isProperties(split(command)):
		return Remark{Text: pastedProperties, Offer: offer}
	case isKnown && !isCommand(name), isLine && e.Key == line.ErrUnknownVerb && e.Want == "":
		text := say("A history has no command %s.", "В истории нет команды %s.",
			quoted(secret.Quote(name)))
		if nearest := nearestVerb(name); len(offer) == 0 && nearest != "" {
			text = text.And(say("Did you mean `%s`?", "Может быть, `%s`?", nearest))
		} else if len(offer) == 0 {
			text = text.And(say("The usual ones are %s.", "Чаще всего нужны %s.", usualVerbs))
		}
		return Remark{Text: text, Offer: offer}
	case isLine && len(offer) > 0:
		plain := *e
		if !strings.Contains(strings.Join(offer, " "), e.Hint) {
			plain.Hint = ""
		}
		if e.Form == line.FormWithout || e.Form == line.FormBroker || e.Key == line.ErrFirst {
			plain.Form, plain.Want = "", ""
		}
		err = &plain
	}
	return Remark{Cause: err, Offer: offer}
}

// propose adds a proposal with the given changes. It returns the proposal, so that the caller can
// set its Text or its Cost.
func (g *guesser) propose(changes ...Change) *Proposal {
	g.found = append(g.found, Proposal{Changes: changes, Cost: len(g.found) + 1})
	return &g.found[len(g.found)-1]
}

// instead proposes commands in the place of the refused one.
func (g *guesser) instead(commands ...words) *Proposal {
	return g.propose(change(g.At, commands...))
}

// after proposes to keep the refused command, and to put another before it.
func (g *guesser) after(first ...string) *Proposal { return g.instead(first, g.words) }

func change(at int, commands ...words) Change {
	c := Change{At: at}
	for _, command := range commands {
		c.Commands = append(c.Commands, command.String())
	}
	return c
}

// earlier lists the indexes of the commands before the mistake that begin with some words.
func (g *guesser) earlier(beginning ...string) (indexes []int) {
	for i, command := range g.Commands[:g.At] {
		if w := split(command); slices.Equal(w[:min(len(w), len(beginning))], beginning) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// amend proposes to set an argument in the last of the commands at indexes, together with any
// further changes. It proposes nothing if indexes is empty.
func (g *guesser) amend(indexes []int, key, value string, further ...Change) {
	if len(indexes) > 0 {
		at := indexes[len(indexes)-1]
		amended := change(at, split(g.Commands[at]).set(key, value))
		g.propose(append([]Change{amended}, further...)...)
	}
}

// named lists the names that the earlier commands with a verb have created, the latest first.
func (g *guesser) named(verb string) (names []string) {
	for _, i := range slices.Backward(g.earlier(verb)) {
		names = append(names, split(g.Commands[i]).at(1))
	}
	return names
}
