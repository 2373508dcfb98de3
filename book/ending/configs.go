package ending

import (
	"slices"
	"strconv"
	"strings"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/text/markup"
)

// Block is what a reader copies for one topic or client, or for brokers. Its Text is a properties
// file that is valid by itself, sets no key twice, and has all its conditions as comments. A
// setting is either a dial of the reader's, or stands below its reason.
type Block struct {
	// Scope and Name are those of lesson.Configs. Action labels the button that copies the Text.
	Scope, Name  string
	Action, Text string
}

// inactive begins a setting that cannot stand in the file.
const inactive = "#   "

// isLacked reports whether a design needs something that Apache Kafka does not have.
func (p *Part) isLacked(design lesson.Design) bool {
	for i, dial := range p.dials() {
		if dial.Config.Lacked == design[i] {
			return true
		}
	}
	return false
}

// blocks are those of the round that the design is judged in.
func (w *writer) blocks() (blocks []Block, err error) {
	r := w.judgedRound()
	run, err := w.Lesson.Play(r.variant.ID, r.Settings(w.design))
	if err != nil {
		return nil, err
	}
	for _, c := range run.Round().Configs {
		if text := w.properties(c); text != "" {
			blocks = append(blocks, Block{Scope: c.Scope, Name: c.Name,
				Action: w.say("ending.copy-" + c.Scope), Text: text})
		}
	}
	return blocks, nil
}

// chosen are the configs of a scope that the design's dials stand for.
func (w *writer) chosen(scope string) (settings []lesson.Setting) {
	for i, dial := range w.dials() {
		if dial.Config.Scope == scope {
			settings = append(settings,
				lesson.Setting{Name: dial.Config.Name, Value: inKafkasUnit(w.design[i])})
		}
	}
	return settings
}

// properties is the text of a block, or empty if there is nothing to offer. A value that holds only
// with something that Kafka lacks would do harm without it, so it is a comment too.
func (w *writer) properties(c *lesson.Configs) string {
	prefix, text := "", ""
	if w.isLacked(w.design) {
		prefix = inactive
	}
	if creation := w.chosen("create"); c.Scope == "topic" && creation != nil {
		text = comments(w.say("ending.scope-create")) + assignments(inactive, creation)
	}
	text += assignments(prefix, w.chosen(c.Scope))
	for _, advice := range slices.Concat(c.Advice, w.needs(c)) {
		text += "\n" + comments(advice.Reason.In(w.lang)) + assignments(prefix, advice.Settings)
	}
	if text == "" {
		return ""
	}
	owner := strings.TrimSpace(w.say("ending.scope-"+c.Scope) + " " + c.Name)
	return comments(owner+" · "+w.title()) + comments(w.warnings()...) + text + "\n" +
		comments(slices.Concat(w.applicationChoices(), w.faults())...)
}

func comments(sentences ...string) (text string) {
	for _, sentence := range sentences {
		text += "# " + strings.Join(strings.Fields(markup.Plain(sentence)), " ") + "\n"
	}
	return text
}

func assignments(prefix string, settings []lesson.Setting) (text string) {
	for _, s := range settings {
		text += prefix + s.Name + "=" + s.Value + "\n"
	}
	return text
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
