package main

import (
	"fmt"
	"go/format"
	"strings"
)

const lineMax = 100

// writers print the function of each use.
var writers = map[string]func(*printer, *view){
	"read":      func(p *printer, v *view) { p.reader(v, "Event") },
	"violation": func(p *printer, v *view) { p.reader(v, "Violation") },
	"put":       (*printer).put,
	"new":       (*printer).constructor,
}

type printer struct{ strings.Builder }

func (f *file) source() ([]byte, error) {
	var body, head printer
	for _, v := range f.views {
		body.structure(v)
		for _, use := range v.uses {
			writers[use](&body, v)
		}
	}
	head.line("// Code generated from views.txt by go generate. DO NOT EDIT.\n")
	head.line("package eventview\n\nimport (")
	if strings.Contains(body.String(), " api.") {
		head.line(`"highwater/core/api"`)
	}
	head.line(`"highwater/core/event")`)
	return format.Source([]byte(head.String() + body.String()))
}

func (p *printer) line(format string, args ...any) { fmt.Fprintf(p, format+"\n", args...) }

// comment begins a declaration, and wraps its words.
func (p *printer) comment(format string, args ...any) {
	text := "//"
	p.line("")
	for word := range strings.FieldsSeq(fmt.Sprintf(format, args...)) {
		if len(text)+1+len(word) > lineMax {
			p.line("%s", text)
			text = "//"
		}
		text += " " + word
	}
	p.line("%s", text)
}

func (p *printer) structure(v *view) {
	p.comment("%sFields are those of %s.", v.name, v.about)
	p.line("type %sFields struct {", v.name)
	for _, f := range v.fields {
		if f.comment == "" {
			p.line("%s %s", f.name, f.goType)
		} else {
			p.line("%s %s // %s", f.name, f.goType, f.comment)
		}
	}
	p.line("}")
}

func (p *printer) reader(v *view, storage string) {
	variable := strings.ToLower(storage[:1])
	p.comment("%s reads the fields of %s.", v.name, variable)
	p.line("func %s(%s *event.%s) %[1]sFields {", v.name, variable, storage)
	p.line("return %sFields{", v.name)
	for _, f := range v.fields {
		p.line("%s: %s,", f.name, f.loaded(variable))
	}
	p.line("}\n}")
}

func (p *printer) put(v *view) {
	p.comment("Put stores the fields in e, and leaves its others as they are.")
	p.line("func (f %sFields) Put(e *event.Event) {", v.name)
	p.assignments(v, "e")
	p.line("}")
}

func (p *printer) constructor(v *view) {
	p.comment("Event returns the %s event that has these fields, and the others of rest.", v.name)
	p.line("func (f %sFields) Event(rest event.Event) event.Event {", v.name)
	p.line("rest.Kind = event.%s", v.name)
	p.assignments(v, "rest")
	p.line("return rest\n}")
}

func (p *printer) assignments(v *view, variable string) {
	for _, f := range v.fields {
		p.line("%s.%s = %s", variable, f.storage, f.stored())
	}
}

// loaded is the expression that reads a field from its storage.
func (f field) loaded(variable string) string {
	raw := variable + "." + f.storage
	switch f.goType {
	case "int64", "string":
		return raw
	case "bool":
		return raw + " == 1"
	}
	return f.goType + "(" + raw + ")"
}

// stored is the expression that converts a field for its storage.
func (f field) stored() string {
	switch f.goType {
	case "int64", "string":
		return "f." + f.name
	case "bool":
		return "flag(f." + f.name + ")"
	}
	return "int64(f." + f.name + ")"
}
