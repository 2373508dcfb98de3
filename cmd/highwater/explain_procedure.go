package main

import (
	"fmt"
	"io"
	"strings"

	"highwater/ops/advice"
	"highwater/text/amount"
	"highwater/viz/form"
)

type jsonProcedure struct {
	Schema    int            `json:"schema"`
	Procedure form.Procedure `json:"procedure"`
}

// namedProcedure returns the procedure whose name is the only argument, or nil.
func namedProcedure(args []string) *advice.Procedure {
	if len(args) != 1 {
		return nil
	}
	return advice.Find(args[0])
}

// answerProcedure is `highwater explain PROCEDURE`.
func (e *explaining) answerProcedure(out io.Writer, p *advice.Procedure) (int, error) {
	notes := &advice.Notes{Lang: amount.Lang(e.lang)}
	notes.Add(p)
	procedures := notes.Procedures()
	if e.json {
		if err := printJSON(out, jsonProcedure{jsonSchema, procedures[0]}); err != nil {
			return exitUsage, err
		}
		return exitOK, nil
	}
	fmt.Fprintln(out, e.procedureText(procedures[0]))
	for _, line := range linkLines(notes) {
		fmt.Fprintln(out, "\n"+line)
	}
	e.printProcedures(out, procedures[1:])
	return exitOK, nil
}

func (e *explaining) printProcedures(out io.Writer, procedures []form.Procedure) {
	for _, p := range procedures {
		fmt.Fprintf(out, "\n== %s\n", e.procedureText(p))
	}
}

func (e *explaining) procedureText(p form.Procedure) string {
	lines := advice.Lines(p)
	if p.Scene != nil {
		lines = append(lines, "", fmt.Sprintf("%s: %s%s/%s", p.Scene.Label, localSite, e.lang,
			p.Scene.Page()))
	}
	return strings.Join(lines, "\n")
}
