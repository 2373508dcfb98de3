package completion

import (
	"slices"

	"highwater/sim/line"
)

// Names are the things that exist when a command runs, so that its arguments can name them.
type Names struct {
	Brokers, Topics, Groups, Mirrors, Messages []string
	// Readers are made by consume, Members by consumer, and Makers by mirrormaker.
	Producers, Readers, Members, Makers []string
	Lessons, Stops, Variants            []string
}

// fitting returns the values for an argument of a verb. A name that the verb makes has none.
func (n Names) fitting(verb string, arg line.Spec) []string {
	switch {
	case len(arg.Choices) > 0:
		return arg.Choices
	case arg.Kind == line.IsSpan:
		return []string{"1s", "10s", "1m", "1h", "1d"}
	case arg.Kind == line.IsBroker:
		return n.Brokers
	case arg.Kind == line.IsMessage:
		return slices.Concat(n.Messages, []string{"last", "first"})
	case verb == "variant":
		return n.Variants
	case verb == "topic":
		return nil
	}
	switch arg.Name {
	case "verb":
		return consoleVerbs()
	case "lesson":
		return n.Lessons
	case "stop":
		return n.Stops
	case "variant":
		return n.Variants
	case "topic":
		return n.Topics
	case "group":
		return n.Groups
	case "mirror":
		return n.Mirrors
	case "client":
		return n.clients(verb)
	case "of":
		return slices.Concat(n.Readers, n.Members)
	case "subject":
		return slices.Concat(n.Topics, n.clients(verb))
	case "node", "peer", "from", "to":
		if arg.Kind == line.IsName {
			return slices.Concat(n.Brokers, n.clients(verb))
		}
	}
	return nil
}

func (n Names) clients(verb string) []string {
	switch verb {
	case "producer", "consumer", "mirrormaker":
		return nil
	case "produce", "send", "txn", "traffic", "flush", "drop-request", "drop-response":
		return n.Producers
	case "consume":
		return n.Readers
	case "poll":
		return n.Members
	case "commit":
		return slices.Concat(n.Readers, n.Members)
	case "close":
		return slices.Concat(n.Members, n.Makers)
	}
	return slices.Concat(n.Producers, n.Readers, n.Members, n.Makers)
}
