package main

import (
	"fmt"
	"io"
	"strings"

	"highwater/assets"
	"highwater/ops/inspect"
	"highwater/publish/contactsheet"
	"highwater/publish/inventory"
	"highwater/text/i18n"
	"highwater/viz/app"
)

// printSheet prints the contact sheet of a built-in lesson or a lesson file.
func printSheet(out io.Writer, name, lang string) error {
	l, err := openLesson(name)
	if err != nil {
		return err
	}
	var runs []contactsheet.Run
	for i := range max(len(l.Variants), 1) {
		var variant string
		if i > 0 {
			variant = l.Variants[i].ID
		}
		run, err := l.Play(variant, nil)
		if err != nil {
			return err
		}
		runs = append(runs, contactsheet.Keep(run))
	}
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		return err
	}
	s, err := newSession(name, app.Plate)
	if err != nil {
		return err
	}
	sheet := contactsheet.New(name, runs, lang)
	err = sheet.List(func(link string) (*inventory.List, error) { return inventory.Of(s, link) })
	if err != nil {
		return err
	}
	text := sheet.Listing(texts, i18n.Lang(lang))
	for line := range strings.Lines(text) {
		fmt.Fprintln(out, inspect.Visible(strings.TrimSuffix(line, "\n")))
	}
	return nil
}
