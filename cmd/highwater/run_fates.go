package main

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/explain/fate"
	"highwater/ops/inspect"
	"highwater/text/i18n"
	"highwater/text/markup"
	"highwater/viz/app"
	"highwater/viz/parts/fateview"
)

// jsonFates is the table of fates for programs. It has a record for every call of send, with its
// whole key and value. Times count from the start of the run.
type jsonFates struct {
	Schema      int        `json:"schema"`
	TimeMS      int64      `json:"timeMs"`
	Answer      []string   `json:"answer"`
	Findings    []string   `json:"findings"`
	Differences []string   `json:"differences"`
	Records     []jsonFate `json:"records"`
	// Warnings are about lines that play, but probably not as their author expects.
	Warnings []jsonLineWarning `json:"warnings"`
}

// jsonLineWarning lets a script learn that a line was read in a surprising way.
type jsonLineWarning struct {
	Line int    `json:"line"`
	Text string `json:"text"`
}

type jsonFatePlace struct {
	Cluster   int    `json:"cluster"`
	Topic     string `json:"topic"`
	Partition int32  `json:"partition"`
}

type jsonFate struct {
	ID    string    `json:"id"`
	Key   jsonBytes `json:"key"`
	Value jsonBytes `json:"value"`
	jsonFatePlace
	Told      fate.Told      `json:"told"`
	Error     string         `json:"error,omitempty"`
	Harms     []string       `json:"harms"`
	Logs      []jsonFateCell `json:"logs"`
	Consumers []jsonFateRead `json:"consumers"`
}

type jsonFateCell struct {
	jsonFatePlace
	Brokers   []int32    `json:"brokers"`
	State     fate.State `json:"state"`
	Offset    int64      `json:"offset"`
	Reason    string     `json:"reason,omitempty"`
	Successor string     `json:"successor,omitempty"`
	Missed    string     `json:"missed,omitempty"`
	Remote    bool       `json:"remote"`
	RemovedMS int64      `json:"removedMs"`
	UntilMS   int64      `json:"untilMs"`
}

type jsonFateRead struct {
	jsonFatePlace
	Name  string `json:"name"`
	Times int    `json:"times"`
}

// printFates prints the table of fates of a whole run, and nothing but JSON.
func (o runOptions) printFates(out io.Writer, name string) (int, error) {
	r, err := playUpToError(name, o.variant, "")
	if err != nil {
		return exitUsage, err
	}
	texts, err := i18n.Parse(assets.Texts)
	if err != nil {
		return exitUsage, err
	}
	if err := app.CheckEdits(texts, r); err != nil {
		return exitUsage, err
	}
	t := fateTable{fate.Read(r.Timeline, 1, r.Timeline.Len(), nil)}
	report := jsonFates{Schema: 1, TimeMS: t.World.Now.Since().MS(), Records: []jsonFate{},
		Warnings: []jsonLineWarning{}, Answer: []string{}, Findings: []string{},
		Differences: []string{}}
	for _, e := range authorWarnings(name, r) {
		report.Warnings = append(report.Warnings,
			jsonLineWarning{Line: e.Line, Text: e.Err.Error()})
	}
	findings, differences := app.AnswerOf(texts, i18n.Lang(o.lang), r)
	for _, f := range findings {
		text := markup.Plain(f.Note().Sentences())
		report.Answer = append(report.Answer, text)
		if !f.IsRemark {
			report.Findings = append(report.Findings, text)
		}
	}
	for _, note := range differences {
		report.Differences = append(report.Differences, markup.Plain(note.Sentences()))
	}
	for _, s := range t.Sections(nil) {
		for _, row := range slices.Concat(s.Lines...) {
			report.Records = append(report.Records, t.record(&s, row))
		}
	}
	if err := printJSON(out, report); err != nil {
		return exitUsage, err
	} else if len(r.Failed) > 0 {
		return exitFailed, errors.Join(r.Failed...)
	}
	return exitOK, nil
}

// printAnswer ends the trace of a history.
func printAnswer(out io.Writer, r *lesson.Run, texts *i18n.Texts, lang i18n.Lang) {
	findings, differences := app.AnswerOf(texts, lang, r)
	var notes []fateview.Note
	for _, f := range findings {
		notes = append(notes, f.Note())
	}
	if notes == nil {
		notes = []fateview.Note{{Text: texts.Say(lang, "answer.nothing")}}
	}
	fmt.Fprintf(out, "\n%s:\n", texts.Say(lang, "answer.title"))
	for _, note := range append(notes, differences...) {
		fmt.Fprintln(out, "-", inspect.Visible(markup.Plain(note.Sentences())))
	}
}

// fateTable turns a table's rows into JSON.
type fateTable struct{ *fate.Table }

func (t fateTable) place(at fate.Place) jsonFatePlace {
	return jsonFatePlace{Cluster: at.Cluster + 1, Topic: t.World.Topics()[at.Topic].Name,
		Partition: at.Partition}
}

func (t fateTable) id(row *fate.Row) string {
	if row == nil {
		return ""
	}
	return fate.ExactName(t.World, row.ID)
}

func (t fateTable) record(s *fate.Section, row *fate.Row) jsonFate {
	r := jsonFate{ID: t.id(row), Told: row.Answer.Told, Harms: append([]string{}, row.Harms...),
		jsonFatePlace: t.place(fate.Place{Cluster: row.Cluster, TP: row.TP()}),
		Logs:          []jsonFateCell{}, Consumers: []jsonFateRead{}}
	if !row.LacksKey {
		r.Key = jsonBytes(row.Key)
	}
	if !row.Tombstone {
		r.Value = jsonBytes(row.Value)
	}
	if row.Answer.Told == fate.Failed {
		r.Error = fate.ErrorName(row.Answer.Code, row.Answer.Why)
	}
	for _, l := range s.Logs {
		for _, c := range l.Cells(row) {
			r.Logs = append(r.Logs, t.cell(&l, &c))
		}
	}
	for _, by := range s.Readers {
		r.Consumers = append(r.Consumers, jsonFateRead{jsonFatePlace: t.place(by.Place),
			Name: t.World.Name(by.Client), Times: by.Times(row)})
	}
	return r
}

func (t fateTable) cell(l *fate.Log, c *fate.Cell) jsonFateCell {
	cell := jsonFateCell{jsonFatePlace: t.place(l.Place), State: c.State, Reason: c.Reason(),
		Successor: t.id(c.Successor), Missed: t.id(c.Missed), Remote: c.IsRemote,
		Offset: -1, RemovedMS: -1, UntilMS: -1}
	for _, id := range l.Brokers {
		cell.Brokers = append(cell.Brokers, id.Local())
	}
	if c.State != fate.Never {
		cell.Offset = c.Offset
	}
	if c.Removal != nil {
		cell.RemovedMS = c.Removal.Time.Since().MS()
	} else if c.Until() != 0 {
		cell.UntilMS = c.Until().Since().MS()
	}
	return cell
}
