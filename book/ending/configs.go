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
// file that is valid by itself, sets no key twice, and has all its conditions as comments.
type Block struct {
	// Scope and Name are those of lesson.Configs. Action labels the button that copies the Text.
	Scope, Name  string
	Action, Text string
}

const (
	// inactive begins a setting that cannot stand in the file.
	inactive = "#   "
	// simulatorsPrefix begins the settings that only the simulator has.
	simulatorsPrefix = "highwater."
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

// blocks are those of the round that the design is judged in.
func (w *writer) blocks() (blocks []Block, err error) {
	r := w.judgedRound()
	run, err := w.Lesson.Play(r.variant.ID, r.Settings(w.design))
	if err != nil {
		return nil, err
	}
	owners := run.Round().Configs
	for i, dial := range w.dials() {
		addDial(owners, dial.Config, w.design[i])
	}
	for _, c := range owners {
		c.Settings = slices.DeleteFunc(c.Settings,
			func(s lesson.Setting) bool { return strings.HasPrefix(s.Name, simulatorsPrefix) })
		if len(c.Settings)+len(c.Creation)+len(w.needs(c)) > 0 {
			blocks = append(blocks, Block{Scope: c.Scope, Name: c.Name,
				Action: w.say("ending.copy-" + c.Scope), Text: w.properties(c)})
		}
	}
	return blocks, nil
}

// addDial gives the config that a dial declares to all of its scope, unless a command has set it.
func addDial(owners []*lesson.Configs, dial lesson.DialConfig, value string) {
	var lists []*[]lesson.Setting
	for _, c := range owners {
		if c.Scope == dial.Scope {
			lists = append(lists, &c.Settings)
		} else if c.Scope == "topic" && dial.Scope == "create" {
			lists = append(lists, &c.Creation)
		}
	}
	for _, list := range lists {
		if slices.ContainsFunc(*list, func(s lesson.Setting) bool { return s.Name == dial.Name }) {
			return
		}
	}
	for _, list := range lists {
		*list = append(*list, lesson.Setting{Name: dial.Name, Value: inKafkasUnit(value)})
	}
}

// properties is the text of a block. A value that holds only with something that Kafka lacks would
// do harm without it, so it is a comment too.
func (w *writer) properties(c *lesson.Configs) string {
	owner := strings.TrimSpace(w.say("ending.scope-"+c.Scope) + " " + c.Name)
	text := comments(owner+" · "+w.title()) + comments(w.warnings()...)
	if len(c.Creation) > 0 {
		text += comments(w.say("ending.scope-create")) + assignments(inactive, c.Creation)
	}
	prefix := ""
	if w.isLacked(w.design) {
		prefix = inactive
	}
	return text + assignments(prefix, c.Settings) + "\n" +
		comments(slices.Concat(w.needs(c), w.applicationChoices(), w.faults())...)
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
