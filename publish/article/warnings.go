package article

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/v2/ast"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/viz/app"
)

// at is a message about a line. What it quotes of the text cannot command a terminal.
func (d *Document) at(line int, format string, args ...any) string {
	printable := func(r rune) rune {
		if unicode.IsControl(r) && !unicode.IsSpace(r) {
			return unicode.ReplacementChar
		}
		return r
	}
	return fmt.Sprintf("%s:%d: %s", d.Name, line,
		strings.Map(printable, fmt.Sprintf(format, args...)))
}

func (d *Document) warn(line int, format string, args ...any) {
	d.warnings = append(d.warnings, d.at(line, format, args...))
}

// warn leaves out the warnings that another variant has already given.
func (f *Figure) warn(warnings []*lesson.Error) {
	for _, w := range warnings {
		if !slices.Contains(f.warnings, w.Error()) {
			f.warnings = append(f.warnings, w.Error())
		}
	}
}

// warnAt warns of the value of a block's key, in the file with a name.
func (f *Figure) warnAt(name, key, format string, args ...any) {
	f.warnOn(name, cmp.Or(f.options[key].line, f.line), format, args...)
}

func (f *Figure) warnOn(name string, line int, format string, args ...any) {
	f.warn([]*lesson.Error{{File: name, Line: line, Err: fmt.Errorf(format, args...)}})
}

// review looks for what is suspicious in a figure without mistakes. The session is at its link.
func (d *Document) review(f *Figure, s *app.Session, o Options) error {
	if err := f.showStill(s); err != nil {
		return err
	}
	still := s.FigureReport().Stop
	isStill := func(stop lesson.Stop) bool { return stop.ID == still }
	if at := slices.IndexFunc(s.History().Stops, isStill); at >= 0 {
		f.stillLine = f.shownLine(s.History(), &s.History().Stops[at])
	}
	if o.NoWarnings {
		return nil
	}
	if err := f.open(s); err != nil {
		return err
	}
	if err := d.warnOfParts(f, s); err != nil {
		return err
	}
	if err := f.open(s); err != nil {
		return err
	}
	for _, ignored := range s.History().IgnoredSettings() {
		f.warnAt(d.Name, "set", "set: %w", ignored)
	}
	f.warnOfScenes(d.Name, s.History())
	f.warnOfTask(d.Name, s.History())
	if err := f.warnOfDropped(d.Name, s); err != nil {
		return err
	}
	runs, choices := f.controlledRuns(s)
	if len(runs) == 0 {
		return nil
	}
	f.warnOfLines(d.Name, runs)
	if len(choices) > 1 && o.Images == "" {
		f.warnOfControl(d.Name, s, runs, choices)
	}
	f.findWeakened(runs)
	return f.warnOfSettings(d.Name, s, choices)
}

// recordingLarge is the size of one recording from which its author is told, in bytes.
const recordingLarge = 1_000_000

// Warnings lists what is suspicious in a document that has been played, but prevents no figure.
func (d *Document) Warnings() []string {
	list := slices.Concat(d.warnings, d.planWarnings, d.unusedNames(), d.headingWarnings(),
		d.wayBackWarnings(), d.habrWarnings(), d.diagramWarnings(), d.pageWarnings(),
		d.secretWarnings())
	for _, f := range d.Figures {
		list = append(list, f.warnings...)
		if f.Unrecorded != "" {
			where := "the simulator"
			if d.Site != "" {
				where += " of " + d.Site
			}
			list = append(list, d.at(f.line, "the figure is not recorded, because %v; readers "+
				"will download %s to play it", f.Unrecorded, where))
		}
		if size := f.largestFile(); size >= recordingLarge {
			list = append(list, d.at(f.line, "a recording of this figure has %.1f MB; choose "+
				"fewer stops with from and to", float64(size)/1e6))
		}
		if f.machine && f.Format == "png" {
			list = append(list, d.at(f.line, "the image shows only the machine's start; %s",
				f.gifAdvice()))
		}
		if control := f.options["control"]; cmp.Or(control.value, "none") != "none" &&
			d.images != "" && !f.Compares {
			list = append(list, d.at(control.line, "an image has no control; it shows one value "+
				"of %s, which `set` chooses", control.value))
		}
	}
	return append(d.tellMisses(noSection, manySections, noPart, bareListing),
		d.atOrigins(list)...)
}

// gifAdvice says how to get a GIF in which a machine is played.
func (f *Figure) gifAdvice() string {
	if f.hasCards {
		return "-images gif plays it"
	}
	return "play it, copy the link from its menu, and run " +
		"`highwater shot -link LINK -o machine.gif`"
}

func (f *Figure) largestFile() (size int) {
	for _, body := range f.Files {
		size = max(size, len(body))
	}
	return size
}

// warnOfParts warns of the parts that a figure names and its lesson's screen lacks, and of a
// hide that finds nothing to hide.
func (d *Document) warnOfParts(f *Figure, s *app.Session) error {
	separates := func(r rune) bool { return r == ',' || r == ' ' }
	named := strings.FieldsFunc(f.value("show")+","+f.value("hide"), separates)
	warnings := f.played.MissingParts(named)
	if hidden := f.value("hide"); hidden != "" && len(warnings) == 0 {
		implied := strings.Join(f.impliedHidden(), ",")
		with, err := f.picturesOfStops(s, f.link)
		without, errWithout := f.picturesOfStops(s, f.link.WithOptional("hide", implied))
		if err := cmp.Or(err, errWithout); err != nil {
			return err
		}
		if slices.Equal(with, without) {
			warnings = append(warnings,
				fmt.Errorf("hide: %.80s changes nothing at this figure's stops", hidden))
		}
	}
	for _, err := range warnings {
		f.warn([]*lesson.Error{{File: d.Name, Line: f.line, Err: err}})
	}
	return nil
}

// picturesOfStops describes the wide picture of a link at each of the figure's stops, after
// some commands.
func (f *Figure) picturesOfStops(s *app.Session, l link.Link,
	commands ...string) (pictures []string, err error) {
	if err := s.OpenLink(l.String()); err != nil {
		return nil, err
	}
	for _, command := range commands {
		if err := s.Do(command); err != nil {
			return nil, err
		}
	}
	height := s.FigureHeight(wideWidth)
	for _, stop := range f.stops {
		if err := s.Do("seek stop=" + stop); err != nil {
			return nil, err
		}
		pictures = append(pictures, s.Frame(wideWidth, height).String())
	}
	return pictures, nil
}

// looksLikeFigure matches a line that was probably meant to open a block.
var looksLikeFigure = regexp.MustCompile(
	"(?i)(```+|~~~+)[ \t{.]*highwater(?:[^\\w`~-][^`]*)?$")

// warnOfSkippedBlocks names the blocks that stay source text, unless they are quoted on purpose.
func (d *Document) warnOfSkippedBlocks() {
	inFence, inComment := d.quotedLines()
	for n := 1; n <= len(d.lineStarts); n++ {
		m := looksLikeFigure.FindSubmatch(d.line(n))
		if m == nil || inComment[n] || d.body[d.lineStarts[n-1]] == '\n' { // the last: front matter
			continue
		}
		isFigure := slices.ContainsFunc(d.blocks(), func(f *Figure) bool { return f.line == n })
		switch outer := inFence[n]; {
		case isFigure:
		case outer == nil:
			d.warn(n, "this block is published as text; to make it a figure, write only "+
				"```highwater on its line, after a blank line and indented as the text around it")
		case bytes.HasPrefix(m[1], outer):
			d.warn(n, "this block is published as text, because a code block above it is not "+
				"closed")
		}
	}
}

// quotedLines returns the fence around each line of fenced code, and the lines of HTML comments,
// scripts and preformatted text.
func (d *Document) quotedLines() (inFence map[int][]byte, inComment map[int]bool) {
	inFence, inComment = map[int][]byte{}, map[int]bool{}
	d.eachNode(func(n ast.Node) {
		if len(linesOf(n)) == 0 {
			return
		}
		first := d.lineAt(linesOf(n)[0].Start)
		switch _, isFence := asFence(n); {
		case isFence:
			fence := fenceLine.FindSubmatch(d.line(first - 1))[2]
			for i := range len(linesOf(n)) {
				inFence[first+i] = fence
			}
		case n.Kind() == ast.KindHTMLBlock:
			for i := range len(linesOf(n)) {
				inComment[first+i] = !holdsMarkup(n)
			}
		}
	})
	return inFence, inComment
}

// warnOfLanguage warns if figures are in English for lack of a choice, and the text is Cyrillic.
func (d *Document) warnOfLanguage() {
	unchosen := slices.IndexFunc(d.Figures, func(f *Figure) bool {
		return f.value("lang") == "" && f.played != nil && f.played.Language() == ""
	})
	if unchosen >= 0 && d.isCyrillic() {
		d.warn(d.Figures[unchosen].line, "the text is in Cyrillic, but the figures are in "+
			"English; choose with -lang ru or -lang en, or with `language: ru` in front matter")
	}
}

// TextLang is the language that the document names, or else that of its letters.
func (d *Document) TextLang() string {
	if d.lang == "" && d.isCyrillic() {
		return "ru"
	}
	return cmp.Or(d.lang, "en")
}

func (d *Document) isCyrillic() bool {
	var prose strings.Builder
	for _, f := range d.Figures {
		prose.WriteString(f.value("caption") + f.value("alt"))
	}
	d.eachNode(func(n ast.Node) {
		if words, ok := n.(*ast.Text); ok {
			prose.Write(words.Value.Bytes(d.body))
		}
	})
	letters, cyrillic := 0, 0
	for _, r := range prose.String() {
		if unicode.IsLetter(r) {
			letters++
		}
		if unicode.Is(unicode.Cyrillic, r) {
			cyrillic++
		}
	}
	return cyrillic > letters/3 // a Russian text about Kafka has many English terms
}
