package article

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/text/markup"
)

// linePrefix begins the key of a stop's line: "line STOP", or "line STOP TONE" for one outcome.
const linePrefix = "line "

// lineTones are the outcomes that can have a line of their own.
var lineTones = []string{"good", "warn", "bad"}

// placeholder matches a parameter or a fact. Other dollars and braces are the author's text.
var placeholder = regexp.MustCompile(`\$[a-z][a-z0-9]*|\{[^\s{}"]+\.[^\s{}"]+\}`)

// lineKeys are the keys of the block's lines, in alphabetical order.
func (f *Figure) lineKeys() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(f.options)),
		func(key string) bool { return !strings.HasPrefix(key, linePrefix) })
}

func splitLineKey(key string) (stop, tone string) {
	stop, tone, _ = strings.Cut(strings.TrimPrefix(key, linePrefix), " ")
	return stop, tone
}

func (f *Figure) hasLines() bool { return f.value("lines") != "" || len(f.lineKeys()) > 0 }

// paced gives the lines of a figure's link time to be read.
func (f *Figure) paced(l link.Link) link.Link {
	if f.hasLines() {
		return l.With("lines", "on")
	}
	return l
}

// lineReplacesOutcome reports whether the outcome would only repeat the line. That of a scene is
// its point, and that of a control is what the reader watches.
func (f *Figure) lineReplacesOutcome() bool {
	return f.hasLines() && f.value("scene")+f.value("control") == "" &&
		!strings.Contains(f.value("show")+f.value("hide"), "outcome")
}

// published is the value of a key in the figure's link and element.
func (f *Figure) published(key string) string {
	if key == "from" || key == "at" {
		return cmp.Or(f.value(key), f.value("task"))
	}
	if implied := f.impliedHidden(); key == "hide" && implied != nil {
		return strings.TrimPrefix(f.value(key)+", "+strings.Join(implied, ", "), ", ")
	}
	return f.value(key)
}

// isFixed reports whether a line is the same in every run. Such a line is an attribute of the
// element; the others are in the recordings.
func (f *Figure) isFixed(key string) bool {
	stop, _ := splitLineKey(key)
	byOutcome := slices.ContainsFunc(lineTones,
		func(tone string) bool { return f.value(linePrefix+stop+" "+tone) != "" })
	return !byOutcome && !placeholder.MatchString(f.value(key))
}

// lineKey is the key of the author's line for a stop as it has turned out, or "".
func (f *Figure) lineKey(stop *lesson.Stop) string {
	for _, key := range []string{linePrefix + stop.ID + " " + stop.Tone(), linePrefix + stop.ID} {
		if f.value(key) != "" {
			return key
		}
	}
	return ""
}

// lineAt is the plain text under the picture at a stop of a run: the author's, or else the
// lesson's. A placeholder that cannot be filled stays as it is, and is returned as an error.
func (f *Figure) lineAt(run *lesson.Run, stop *lesson.Stop) (line string, err error) {
	key := f.lineKey(stop)
	if key == "" {
		return markup.Plain(stop.Line.In(f.lang)), nil
	}
	line = placeholder.ReplaceAllStringFunc(f.value(key), func(name string) string {
		filled, unknown := run.Fill(stop, lesson.Say{RU: name, EN: name})
		err = cmp.Or(err, unknown)
		if unknown != nil {
			return name
		}
		return markup.Plain(filled.In(f.lang))
	})
	return line, err
}

// shownLine is lineAt for a drawing. warnOfLines has reported its errors.
func (f *Figure) shownLine(run *lesson.Run, stop *lesson.Stop) string {
	line, _ := f.lineAt(run, stop)
	return line
}

func (f *Figure) checkLines() {
	for _, key := range f.lineKeys() {
		if stop, _ := splitLineKey(key); f.stops != nil && !slices.Contains(f.stops, stop) {
			f.problems.add(f.options[key].line,
				"line %.40s: the figure has no such stop; it has %s",
				stop, cmp.Or(strings.Join(f.stops, ", "), "none"))
		}
	}
}

// warnOfLines warns of placeholders that stay text, and of a line that stands under outcomes that
// contradict each other. The runs are those that the reader can choose.
func (f *Figure) warnOfLines(name string, runs []*lesson.Run) {
	firstTone, shown := map[[2]string]string{}, map[string]bool{}
	for _, run := range runs {
		for i := range run.Stops {
			stop := &run.Stops[i]
			key := f.lineKey(stop)
			shown[key] = true
			if key == "" {
				continue
			}
			line, err := f.lineAt(run, stop)
			if err != nil {
				f.warnAt(name, key, "%s: %v; it is published as text", key, err)
			}
			same := [2]string{key, line}
			firstTone[same] = cmp.Or(firstTone[same], stop.Tone())
			if firstTone[same] != stop.Tone() {
				f.warnAt(name, key, "%s is the same whatever the control makes of the outcome; "+
					"write `line %[2]s good:` and `line %[2]s bad:`, or remove it to show the "+
					"lesson's own line at %[2]s", key, stop.ID)
			}
		}
	}
	for _, key := range f.lineKeys() {
		if !shown[key] {
			f.warnAt(name, key, "%s is never shown: no run of this figure has that outcome", key)
		}
	}
}
