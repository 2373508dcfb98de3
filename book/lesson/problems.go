package lesson

import (
	"errors"
	"fmt"
	"slices"

	"highwater/text/sorting"
)

// problemsMax is how many errors of one file are listed.
const problemsMax = 50

// problems collects the errors of a file, at most one per line.
type problems struct {
	file string
	list []*Error
}

// add records err, unless it is nil.
func (p *problems) add(line int, err error) {
	if err != nil && !slices.ContainsFunc(p.list, func(e *Error) bool { return e.Line == line }) &&
		len(p.list) <= problemsMax {
		p.list = append(p.list, &Error{p.file, line, err})
	}
}

// err returns nil, or the first *Error with the others joined to it, one per line of text.
func (p *problems) err() error {
	if len(p.list) == 0 {
		return nil
	}
	sorting.Stable(p.list, func(a, b *Error) int { return a.Line - b.Line })
	first := p.list[0]
	if len(p.list) == 1 {
		return first
	}
	all := []error{first.Err}
	for _, e := range p.list[1:] {
		all = append(all, e)
	}
	if len(all) > problemsMax {
		all[problemsMax] = fmt.Errorf("%s: stopped after %d errors", p.file, problemsMax)
	}
	return &Error{p.file, first.Line, errors.Join(all...)}
}
