package lesson

import (
	"cmp"
	"slices"
	"strings"

	"highwater/explain/drill"
	"highwater/explain/forecast"
	"highwater/sim/line"
)

// Drill is the workload that a drill block has set up.
type Drill struct {
	Workload drill.Workload
	// Param is the parameter that holds it, or "" if the reader cannot change it.
	Param string
}

// holdsWorkload reports whether a drill block takes a parameter as its workload=.
func (b *Block) holdsWorkload(param string) bool {
	return b.Verb == "drill" && slices.Contains(strings.Fields(b.Text), "workload=$"+param)
}

// readValue is Param.Read, except that a drill's parameter takes any workload.
func (l *Lesson) readValue(p *Param, text string) (string, error) {
	if !slices.ContainsFunc(l.Blocks, func(b Block) bool { return b.holdsWorkload(p.Name) }) {
		return p.Read(l.listedAs(p, text))
	}
	workload, err := drill.Parse(text)
	return workload.String(), err
}

// drillSetup returns the commands that set a workload up as a drill block asks.
func drillSetup(workload drill.Workload, block line.Line) []string {
	if _, withCustomers := block.Get("customers"); withCustomers {
		return drill.SetupWithCustomers(workload)
	}
	return workload.Setup()
}

// setUpDrill gives the commands that a drill block stands for.
func (r *runner) setUpDrill(b *Block, ln line.Line) error {
	var entries []forecast.Entry
	for _, arg := range ln.Extra() {
		entries = append(entries, forecast.Entry{Name: arg.Key, Text: arg.Typed()})
	}
	base, baseErr := drill.Parse(ln.Value("workload"))
	workload, err := base.With(entries)
	err = cmp.Or(baseErr, err)
	if err != nil {
		return err
	}
	r.drill = &Drill{Workload: workload}
	for _, p := range r.Lesson.Params {
		if b.holdsWorkload(p.Name) {
			r.drill.Param = p.Name
		}
	}
	for _, text := range append(drillSetup(workload, ln), workload.WarmUp()...) {
		text, err := r.Lesson.fillCommand(text, r.Set) // the reader may have renamed the cast
		if err != nil {
			return err
		}
		command, err := line.Parse(text)
		switch {
		case err != nil:
		case command.Verb == "clock":
			err = r.runClock(command)
		default:
			_, err = r.command(command, text, true)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
