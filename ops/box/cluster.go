package box

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"highwater/ops/layout"
	"highwater/ops/symptom"
	"highwater/text/amount"
	"highwater/text/markup"
	"highwater/viz/form"
)

// The fields of a failure table.
const (
	acksField   = "acks"
	minISRField = "min.insync.replicas"
)

var (
	partitionRow    = regexp.MustCompile(`Partition: ?\d+\s+Leader:|partition \d+, leader -?\d+`)
	describedRow    = regexp.MustCompile(`Topic: ?(\S+)\s.*Partition(Count)?:.*`)
	partitionNumber = regexp.MustCompile(`Partition: ?\d+`)
	partitionCount  = regexp.MustCompile(`PartitionCount: ?\d+`)
)

// cluster is the pasted descriptions of a cluster, and what its failures do.
type cluster struct {
	files  []layout.File
	acks   string // "" until it is typed
	minISR int
	// trimmed is set if only the rows of kafka-topics were read of some text.
	trimmed bool
	result  *layout.Result
}

// takes reports whether a text has partitions, or the racks or controllers for earlier ones.
func (c cluster) takes(text string) bool {
	if partitionRow.MatchString(text) {
		return true
	}
	return c.result != nil && layout.File{Data: []byte(text)}.Subject() != c.files[0].Subject()
}

// with adds a text. If that contradicts the earlier ones, it is the newer state and replaces them.
func (c cluster) with(text string) (next cluster, err error) {
	rows := listedRows(text)
	for _, earlier := range [][]layout.File{c.files, nil} {
		for _, part := range []string{text, cmp.Or(rows, text)} {
			next = c
			next.files = append(slices.Clip(earlier), layout.File{Data: []byte(part)})
			next.trimmed = c.trimmed || part != text
			err = next.check()
			if err == nil {
				return next, nil
			}
		}
	}
	return c, err
}

// listedRows is an excerpt of kafka-topics as if its topics had only the partitions that it lists.
// Other lines become empty, so that an error still has its line's number.
func listedRows(text string) string {
	if !describedRow.MatchString(text) {
		return ""
	}
	rows, listed := strings.Split(text, "\n"), map[string]int{}
	seen := map[string]bool{} // of a topic that is described twice, the later state counts
	for i, line := range slices.Backward(rows) {
		rows[i] = ""
		m := describedRow.FindStringSubmatch(line)
		if m == nil {
			continue
		}
		row, topic := m[0], m[1]
		switch subject := topic + " " + partitionNumber.FindString(row); {
		case seen[subject]:
		case !partitionCount.MatchString(row):
			seen[subject] = true
			rows[i] = row
			listed[topic]++
		case listed[topic] > 0:
			count := "PartitionCount: " + strconv.Itoa(listed[topic])
			rows[i] = partitionCount.ReplaceAllString(row, count)
			seen[subject] = true
		}
	}
	return strings.Join(rows, "\n")
}

func (c *cluster) check() error {
	l, err := layout.Read(c.minISR, c.files...)
	if err == nil {
		c.result, err = layout.Check(l, cmp.Or(c.acks, "all"))
	}
	return err
}

func (c *cluster) set(name, text string) (err error) {
	next := *c
	text = strings.TrimSpace(text)
	switch name {
	case acksField:
		next.acks = text
	case minISRField:
		next.minISR, err = strconv.Atoi(cmp.Or(text, "0"))
		if err != nil {
			next.minISR = -1 // layout.Read states the range
		}
	default:
		return refuse("forecast.unknown-setting", "typed", name)
	}
	err = next.check()
	if err == nil {
		*c = next
	}
	return err
}

func (c cluster) answer(lang amount.Lang) (*form.Answer, *layout.Table) {
	say := sayIn(lang)
	table := c.result.Table(say, "sandbox")
	acks := form.Field{Name: acksField, Label: acksField, Value: cmp.Or(c.acks, "all"),
		Choices: []string{"all", "1", "0"}}
	minISR := form.Field{Name: minISRField, Label: say("page.layout-default-min-isr"),
		Hint: say("page.layout-unknown")}
	if c.minISR != layout.UnknownMinISR {
		minISR.Value = strconv.Itoa(c.minISR)
	}
	a := &form.Answer{Title: say("box.layout.title"), Fields: []form.Field{acks, minISR},
		Scene: &form.Scene{Label: say("box.see"), Link: table.Link,
			Note: strings.TrimSpace(table.Reduced + " " + table.LeftOut)}}
	a.Headline, a.Explanation = firstSentence(markup.Escape(table.Verdict))
	a.Basis = say("box.basis.layout")
	a.Symptoms = symptom.Of(symptom.SetupOf(c.result.Layout), lang)
	a.Warnings = symptom.Present(c.result.Layout, lang)
	if c.trimmed {
		a.Warnings = append(a.Warnings, say("box.layout.trimmed"))
	}
	return a, &table
}
