package lesson

import (
	"fmt"
	"slices"

	"highwater/explain/subject"
	"highwater/sim/line"
)

// subjectClient is a client that a subject= names. It may be created after that stop.
type subjectClient struct {
	name string
	line int
}

// parseSubject reads subject=, and reports whether the line has it.
func parseSubject(ln line.Line) (s *subject.Subject, declared bool, err error) {
	list, declared := ln.Get("subject")
	if declared {
		s, err = subject.Parse(list.Vals)
	}
	return s, declared, err
}

// followSubject makes a stop's subject the current one, if it declares any.
func (r *runner) followSubject(b *Block, ln line.Line) error {
	s, declared, err := parseSubject(ln)
	if declared {
		r.subject = s
	}
	if s != nil {
		r.awaitSubject(b, ln)
		for _, name := range slices.Concat(s.Clients, s.Transactions) {
			r.subjectClients = append(r.subjectClients, subjectClient{name, b.At})
		}
	}
	return err
}

// checkSubjectClients fails the stops whose subject is a client that the lesson never has.
func (r *runner) checkSubjectClients() {
	for _, client := range r.subjectClients {
		if !slices.Contains(r.names, client.name) {
			r.Failed = append(r.Failed, &Error{r.Lesson.Name, client.line,
				fmt.Errorf("subject=: the lesson has no client or group %.40q%s", client.name,
					hint(line.Nearest(client.name, r.names)))})
		}
	}
}

// warnOfMissingParts warns of the parts that a stop names and its screen lacks.
func (r *runner) warnOfMissingParts(b *Block, p *Picture) {
	named := slices.Concat(p.Show, p.Hide)
	if r.Lesson.IsMachine() && len(r.player.World().Clusters) > 1 { // it is drawn as two sites
		named = slices.DeleteFunc(named,
			func(part string) bool { return slices.Contains(partsOf("mirror"), part) })
	}
	for _, warning := range r.Lesson.MissingParts(named) {
		r.Warnings = append(r.Warnings, &Error{r.Lesson.Name, b.At, warning})
	}
}
