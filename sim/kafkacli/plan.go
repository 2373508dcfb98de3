package kafkacli

import (
	"encoding/base64"
	"fmt"
	"hash/fnv"
	"slices"
	"strconv"
	"strings"

	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/sim/line"
	"highwater/sim/world"
)

// Plan is what a command comes to in a world.
type Plan struct {
	// Commands make the change, in the grammar of sim/line. A query has none.
	Commands []string
	// Output is what the tool prints, unless one of Commands is Rejected.
	Output []string
	// Unread names a file whose settings the real tool would have applied.
	Unread string
}

// Rejected reports whether Kafka rejected the command whose first step this is.
func Rejected(s event.Step) bool {
	return slices.ContainsFunc(s.Events, func(e event.Event) bool {
		return e.Kind == event.ConfigRefused || e.Kind == event.Refused
	})
}

// request is a command that is being planned.
type request struct {
	*Command
	Plan
	w *world.World
	// at is the index of the cluster.
	at int
}

// Plan works out what the command does. It does not change the world.
func (c *Command) Plan(w *world.World) (Plan, error) {
	if c.action == nil {
		return Plan{Output: Usage(c.tool.name)}, nil
	}
	if len(w.Clusters) == 0 {
		return Plan{}, &line.Error{Key: line.ErrFirst, Want: "cluster brokers=1"}
	}
	r := request{Command: c, w: w}
	var err error
	r.at, err = r.addressedCluster()
	if err != nil {
		return Plan{}, err
	}
	runs := func(b *broker.Broker) bool { return b.Up && !b.Paused }
	if !slices.ContainsFunc(r.cluster().InService(), runs) {
		return Plan{}, &line.Error{Key: line.ErrAllDown, Got: strconv.Itoa(r.at + 1)}
	}
	if err := c.action.plan(&r); err != nil {
		return Plan{}, err
	}
	return r.Plan, nil
}

func (r *request) cluster() *world.Cluster { return &r.w.Clusters[r.at] }

// askController fails as a request does that the brokers forward to a quorum without a majority.
// The simulator itself rejects requests that change something.
func (r *request) askController() error {
	if r.cluster().Controller.NoQuorum {
		return &line.Error{Key: line.ErrNoQuorum}
	}
	return nil
}

func (r *request) image() *metadata.Image { return r.cluster().Image() }

func (r *request) printf(format string, args ...any) {
	r.Output = append(r.Output, strings.Split(fmt.Sprintf(format, args...), "\n")...)
}

// give adds a command for the request's cluster. Names and values must come back from its text as
// they went in, so that none of them can pass for another argument.
func (r *request) give(c world.Command) error {
	if r.at > 0 && c.Node == 0 || c.How == "create" {
		c.On = r.at + 1
	}
	names := []string{c.Who, c.Group}
	if c.Verb != world.Mirror { // whose topics are patterns
		names = append(names, c.Topic)
	}
	for _, name := range names {
		if strings.ContainsAny(name, " =#") {
			return &line.Error{Key: line.ErrName, Got: name, Form: line.FormName}
		}
	}
	for _, s := range c.Settings {
		looksLikeConfig := strings.Contains(s.Key, ".") || s.Key == "preallocate" ||
			s.Key == "acks" || s.Key == "listeners"
		if !looksLikeConfig || strings.ContainsAny(s.Key, " (),#") {
			return &line.Error{Key: line.ErrUnknownArg, Got: s.Key}
		}
		if !balanced(s.Value) {
			return &line.Error{Key: line.ErrChoice, Got: s.Value}
		}
	}
	if !balanced(c.Topic) {
		return &line.Error{Key: line.ErrChoice, Got: c.Topic}
	}
	text := line.Format(c)
	if _, err := line.Parse(text); err != nil {
		err.(*line.Error).Col = 0 // of a text that the user has not seen
		return err
	}
	r.Commands = append(r.Commands, text)
	return nil
}

func balanced(text string) bool {
	depth := 0
	for i := 0; i < len(text) && depth >= 0; i++ {
		depth += strings.Count(text[i:i+1], "(") - strings.Count(text[i:i+1], ")")
	}
	return depth == 0
}

// column is a heading with the least width of its column.
type column struct {
	heading string
	width   int
}

// hide leaves columns out of a table if a condition holds.
func hide(columns []column, condition bool, headings ...string) {
	for i := range columns {
		if condition && slices.Contains(headings, columns[i].heading) {
			columns[i].heading = ""
		}
	}
}

// table prints rows as Kafka's tools do: a column grows to its longest cell.
func (r *request) table(columns []column, rows [][]string) {
	lines := make([]string, len(rows)+1)
	for i, c := range columns {
		if c.heading == "" {
			continue
		}
		cells := []string{c.heading}
		for _, row := range rows {
			cells, c.width = append(cells, row[i]), max(c.width, len(row[i]))
		}
		for n, cell := range cells {
			lines[n] += fmt.Sprintf("%-*s ", c.width, cell)
		}
	}
	for _, text := range lines {
		r.Output = append(r.Output, strings.TrimRight(text, " "))
	}
}

// uuid stands in for a random ID of Kafka's: it looks like one, and depends only on its arguments.
func uuid(of ...any) string { return base64.RawURLEncoding.EncodeToString(digest(of...)) }

func digest(of ...any) []byte {
	h := fnv.New128a()
	for range 4 { // more rounds spread a short name over all the bytes
		fmt.Fprintln(h, of...)
	}
	return h.Sum(nil)
}

// orDash prints an offset or an epoch, which is negative if there is none.
func orDash[N int | int32 | int64](n N) string {
	if n < 0 {
		return "-"
	}
	return strconv.FormatInt(int64(n), 10)
}
