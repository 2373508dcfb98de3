package desktop

import (
	"slices"
	"strconv"
	"strings"

	"highwater/book/lesson"
	cluster "highwater/ops/layout"
	"highwater/sim/world"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// ownCluster is the state of the "Your cluster" dialog. It outlives the dialog, so that one cell
// after another can be opened.
type ownCluster struct {
	source, acks  string
	form          cluster.Form
	defaultMinISR int
	// files are pasted or opened separately, and each replaces the last one on its subject.
	files [cluster.Subjects]cluster.File

	result  *cluster.Result
	problem error
	// version counts the changes of the input, to discard the result of an older one.
	version int
}

func newOwnCluster() ownCluster {
	return ownCluster{source: "form", acks: "all", defaultMinISR: cluster.UnknownMinISR,
		form: cluster.Form{Brokers: 3, Zones: 3, Partitions: 6, ReplicationFactor: 3, MinISR: 2}}
}

// changeCluster returns a click handler that changes the input and drops the result.
func (a *App) changeCluster(change func()) func() {
	return func() {
		change()
		o := &a.ownCluster
		o.result, o.problem, o.version = nil, nil, o.version+1
		a.showOwnCluster()
	}
}

func (a *App) showOwnCluster() {
	o := &a.ownCluster
	a.do("pause")
	d := &dialog{title: a.say("page.layout-title"), submit: a.checkOwnCluster, wide: true,
		pasteFile: func(text string) { a.takeLayoutFile(cluster.File{Data: []byte(text)}) },
		body:      a.drawClusterInput}
	if o.result != nil {
		table := o.result.Table(a.say, a.session.Status().Lesson)
		expanded := map[int]bool{}
		d.body = func(c *column) { a.drawLayoutTable(c, &table, expanded) }
	}
	a.setDialog(d)
}

func (a *App) takeLayoutFile(file cluster.File) {
	a.changeCluster(func() {
		o := &a.ownCluster
		o.source, o.files[file.Subject()] = "paste", file
	})()
}

func (a *App) chooseLayoutFile() {
	a.choose(FileRequest{Mode: OpenFile, Title: a.say("desktop.open-file")}, func(path string) {
		if data, err := readFile(path, cluster.BytesMax+1); err != nil {
			a.reportOpenError(err)
		} else {
			a.takeLayoutFile(cluster.File{Name: path, Data: data})
		}
	})
}

func (a *App) drawClusterInput(c *column) {
	o := &a.ownCluster
	c.paragraph(a.say("page.layout-about"))
	var tabs []action
	for _, source := range []string{"form", "paste", "sandbox"} {
		tabs = append(tabs,
			action{label: a.say("page.layout-tab-" + source), on: o.source == source,
				run: a.changeCluster(func() { o.source = source })})
	}
	c.buttons(tabs...)
	c.y += 8
	switch o.source {
	case "form":
		c.stepper(a.say("page.layout-brokers"), &o.form.Brokers, nil)
		c.stepper(a.say("page.layout-zones"), &o.form.Zones, nil)
		c.stepper(a.say("page.layout-partitions"), &o.form.Partitions,
			[]int{1, 2, 3, 4, 6, 8, 12, 24, 50, 100, 500, 1000})
		c.stepper(a.say("page.layout-replicas"), &o.form.ReplicationFactor, nil)
		c.stepper("min.insync.replicas", &o.form.MinISR, nil)
		a.drawAcks(c)
	case "paste":
		a.drawPasted(c)
		c.stepper(a.say("page.layout-default-min-isr"), &o.defaultMinISR,
			[]int{cluster.UnknownMinISR, 1, 2, 3, 4, 5, 6, 7, 8})
		a.drawAcks(c)
	default:
		c.paragraph(a.say("page.layout-sandbox"))
	}
	c.y += 8
	if o.problem != nil {
		c.verbatim(cluster.Explain(o.problem, a.say),
			c.kit.T.Words(theme.Body).In(c.kit.T.Gone.Edge))
	}
	c.buttons(action{label: a.say("page.layout-check"), run: a.checkOwnCluster, on: true})
}

func (a *App) drawPasted(c *column) {
	o := &a.ownCluster
	c.paragraph(a.say("page.layout-paste"))
	files := slices.DeleteFunc(slices.Clone(o.files[:]), func(f cluster.File) bool {
		return f.Data == nil
	})
	c.buttons(action{label: a.say("desktop.paste"), run: a.paste},
		action{label: a.say("page.layout-file"), run: a.chooseLayoutFile},
		action{label: a.say("page.layout-clear"), off: len(files) == 0,
			run: a.changeCluster(func() { clear(o.files[:]) })})
	for _, file := range files {
		const shownBytes, shownLines = 2000, 4
		start := lesson.NormalizePaste(file.Data[:min(len(file.Data), shownBytes)])
		lines := strings.Split(start, "\n")
		if len(lines) > shownLines {
			lines = append(lines[:shownLines], "…")
		}
		for _, line := range lines {
			c.kit.TextIn(c.row(18), strings.Join(strings.Fields(line), " "),
				c.kit.T.Data(theme.Small))
		}
	}
}

func (a *App) drawAcks(c *column) {
	rest := c.labelled("acks")
	for _, acks := range []string{"all", "1", "0"} {
		b, more := rest.CutLeft(40, 4)
		a.button(b, "acks/"+acks, action{label: acks, on: a.ownCluster.acks == acks,
			run: a.changeCluster(func() { a.ownCluster.acks = acks })})
		rest = more
	}
}

// stepper edits a positive number, by one or through a list of values, where 0 is unknown.
func (c *column) stepper(label string, value *int, values []int) {
	less, more := max(*value-1, 1), *value+1
	if i := slices.Index(values, *value); i >= 0 {
		less, more = values[max(i-1, 0)], values[min(i+1, len(values)-1)]
	}
	minus, rest := c.labelled(label).CutLeft(40, 4)
	number, plus := rest.CutLeft(40, 4)
	c.button(minus, "less/"+label, action{label: "−", off: less == *value,
		run: c.changeCluster(func() { *value = less })})
	text := strconv.Itoa(*value)
	if *value == 0 {
		text = "?"
	}
	c.kit.TextIn(number, text, c.kit.T.Words(theme.Body).At(draw.Middle))
	c.button(plus, "more/"+label, action{label: "+", off: more == *value,
		run: c.changeCluster(func() { *value = more })})
}

// labelled draws a label, and returns the room for its control.
func (c *column) labelled(label string) draw.Box {
	const width = 128
	row := c.row(buttonHeight+6).Pad(0, 3)
	text, rest := row.CutLeft(min(row.W-width-8, 300), 8)
	c.kit.TextIn(text, label, c.kit.T.Words(theme.Body))
	rest.W = width
	return rest
}

func (a *App) checkOwnCluster() {
	input, shown := a.ownCluster, a.dialog
	now := a.session.Timeline().World(a.session.Status().Step).Clone()
	a.background(a.say("page.layout-working"), func() func() {
		result, err := input.check(now)
		return func() {
			if o := &a.ownCluster; o.version == input.version && a.dialog == shown {
				o.result, o.problem = result, err
				a.showOwnCluster()
			}
		}
	})
}

func (o ownCluster) check(now *world.World) (*cluster.Result, error) {
	var l *cluster.Layout
	var err error
	switch o.source {
	case "form":
		l, err = o.form.Layout()
	case "paste":
		l, err = cluster.Read(o.defaultMinISR, o.files[:]...)
	default:
		return cluster.CheckWorld(now)
	}
	if err != nil {
		return nil, err
	}
	return cluster.Check(l, o.acks)
}
