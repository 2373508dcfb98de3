package ending

import (
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/lesson"
	"highwater/internal/base/markup"
)

// isLacked reports whether a design needs something that Apache Kafka does not have.
func (p *Part) isLacked(design lesson.Design) bool {
	for i, dial := range p.dials() {
		if dial.Config.Lacked == design[i] {
			return true
		}
	}
	return false
}

// configs has the dials as properties, under a comment for each scope. A value that holds only with
// something that Kafka lacks would do harm without it, so it is a comment too.
func (w *writer) configs() string {
	var text strings.Builder
	comment := func(words string) {
		text.WriteString("# " + strings.Join(strings.Fields(markup.Plain(words)), " ") + "\n")
	}
	comment(w.title())
	if w.heldIn(w.design) < 0 {
		comment(w.say("ending.config-beaten"))
	}
	for i, dial := range w.dials() {
		if dial.Config == (lesson.DialConfig{}) {
			comment(w.say("ending.config-application", "choice", w.label(i)))
		} else if dial.Config.Lacked == w.design[i] {
			comment(w.label(i))
		}
	}
	for _, scope := range []string{"create", "topic", "producer", "consumer"} {
		for i, property := range w.properties(scope) {
			if i == 0 {
				comment(w.say("ending.scope-" + scope))
			}
			if scope == "create" || w.isLacked(w.design) {
				text.WriteString("#   ")
			}
			text.WriteString(property + "\n")
		}
	}
	return text.String()
}

func (w *writer) properties(scope string) (lines []string) {
	for i, dial := range w.dials() {
		if dial.Config.Scope == scope {
			lines = append(lines, dial.Config.Name+"="+inKafkasUnit(w.design[i]))
		}
	}
	return lines
}

// inKafkasUnit turns a time, such as 4d, into milliseconds.
func inKafkasUnit(value string) string {
	if _, err := strconv.ParseInt(value, 10, 64); err == nil {
		return value
	}
	if span, err := api.ParseSpan(value); err == nil {
		return strconv.FormatInt(int64(span/api.Millisecond), 10)
	}
	return value
}

// Configs joins those of some designs.
func Configs(summaries []Summary) string {
	var texts []string
	for _, s := range summaries {
		texts = append(texts, s.Configs)
	}
	return strings.Join(texts, "\n")
}
