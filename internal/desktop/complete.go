package desktop

import (
	"regexp"
	"slices"
	"strings"

	"highwater/core/line"
	"highwater/core/world"
	"highwater/internal/model/kafkacli"
	"highwater/internal/ui/scroll"
	"highwater/viz/cluster"
)

// completer caches the completions of the text before the caret.
type completer struct {
	typed    string
	words    []string
	configs  map[string][]string // by verb
	scroller scroll.Area
}

// completions returns the candidates for the word at the caret.
func (a *App) completions() []string {
	c, input := &a.console.completer, &a.console.input
	typed := string(input.text[:input.caret])
	if typed == c.typed {
		return c.words
	}
	start := strings.LastIndex(typed, " ") + 1
	words := a.candidates(strings.Fields(typed[:start]), typed[start:])
	c.typed, c.words, c.scroller.Offset = typed, nil, 0
	for _, word := range words {
		if strings.HasPrefix(word, typed[start:]) && !slices.Contains(c.words, word) {
			c.words = append(c.words, word)
		}
	}
	return c.words
}

func verbNames() (names []string) {
	for _, v := range line.Verbs() {
		if v.Group != line.OnStory || v.Name == "lesson" || v.Name == "variant" {
			names = append(names, v.Name)
		}
	}
	return append(names, kafkacli.Tools()...)
}

// candidates returns what the grammar allows after the given words.
func (a *App) candidates(before []string, partial string) (words []string) {
	if len(before) == 0 {
		return verbNames()
	}
	if options := kafkacli.Options(strings.Join(before, " ")); options != nil {
		return options
	}
	verb, _ := line.Find(before[0])
	position := 0
	for _, word := range before[1:] {
		if !strings.Contains(word, "=") {
			position++
		}
	}
	for _, arg := range verb.Args {
		switch {
		case arg.Place:
			if position == 0 && arg.Must {
				return a.values(verb.Name, arg)
			} else if position == 0 {
				words = append(words, a.values(verb.Name, arg)...)
			}
			position--
		case verb.Group == line.OnStory: // its other arguments belong in lesson files
		case arg.Kind == line.IsFlag:
			words = append(words, arg.Name)
		case strings.HasPrefix(partial, arg.Name+"="):
			for _, value := range a.values(verb.Name, arg) {
				words = append(words, arg.Name+"="+value)
			}
		default:
			words = append(words, arg.Name+"=")
		}
	}
	if verb.Settings {
		words = append(words, a.configKeys(verb.Name)...)
	}
	return words
}

var configKey = regexp.MustCompile(`\b(?:acks|retries|[a-z]+(?:\.[a-z]+)+)=`)

// configKeys returns the Kafka configs that the built-in lessons pass to a verb.
func (a *App) configKeys(verb string) []string {
	c := &a.console.completer
	if c.configs == nil {
		c.configs = map[string][]string{}
		for _, src := range a.sources {
			for text := range strings.Lines(src.Text) {
				name, args, _ := strings.Cut(text, " ")
				if v, _ := line.Find(name); v.Settings {
					c.configs[name] = append(c.configs[name], configKey.FindAllString(args, -1)...)
				}
			}
		}
		c.configs["alter"] = append(c.configs["alter"], c.configs["topic"]...)
	}
	return slices.Sorted(slices.Values(c.configs[verb]))
}

func (a *App) values(verb string, arg line.Spec) (names []string) {
	status := a.session.Status()
	switch {
	case len(arg.Choices) > 0:
		return arg.Choices
	case arg.Kind == line.IsSpan:
		return []string{"1s", "10s", "1m", "1h", "1d"}
	case arg.Name == "verb":
		return verbNames()
	case arg.Name == "lesson":
		for _, l := range status.Lessons {
			names = append(names, l.ID)
		}
	case arg.Name == "stop":
		for _, stop := range status.Stops {
			names = append(names, stop.ID)
		}
	case verb == "variant" || arg.Name == "variant":
		for _, v := range status.Variants {
			names = append(names, v.ID)
		}
	default:
		timeline := a.session.History().Timeline
		return objectNames(timeline.World(status.Step), arg)
	}
	return names
}

// objectNames returns the names in the cluster that fit an argument.
func objectNames(w *world.World, arg line.Spec) (names []string) {
	anyNode := arg.Kind == line.IsName &&
		slices.Contains([]string{"node", "peer", "from", "to"}, arg.Name)
	if arg.Kind == line.IsBroker || anyNode {
		for b := range w.AllBrokers() {
			names = append(names, b.ID.String())
		}
	}
	if arg.Name == "client" || anyNode {
		for _, p := range w.Producers {
			names = append(names, p.Client.Name)
		}
		for _, c := range w.Consumers {
			names = append(names, c.Name)
		}
		for _, m := range w.Members {
			names = append(names, m.Name)
		}
	}
	switch {
	case arg.Kind == line.IsMessage:
		for _, m := range cluster.Messages(w) {
			names = append(names, cluster.MessageName(m.ID))
		}
	case arg.Name == "group":
		for _, g := range w.Groups {
			names = append(names, g.Name)
		}
	case arg.Name == "topic":
		for i := range w.Clusters {
			for _, topic := range cluster.TopicList(w, i) {
				if !topic.Internal() {
					names = append(names, topic.Name)
				}
			}
		}
	}
	return names
}

// completeInput extends the word at the caret as far as all candidates agree.
func (a *App) completeInput() {
	words := a.completions()
	if len(words) == 1 {
		a.acceptCompletion(words[0])
	} else if len(words) > 1 {
		common, last := []rune(slices.Min(words)), slices.Max(words)
		for !strings.HasPrefix(last, string(common)) {
			common = common[:len(common)-1]
		}
		a.console.input.replaceWord(string(common))
	}
}

func (a *App) acceptCompletion(word string) {
	if !strings.HasSuffix(word, "=") {
		word += " "
	}
	a.console.focused = true
	a.console.input.replaceWord(word)
}

// replaceWord replaces the text from the last space to the caret.
func (f *field) replaceWord(word string) {
	for f.anchor = f.caret; f.anchor > 0 && f.text[f.anchor-1] != ' '; {
		f.anchor--
	}
	f.insert(word)
}
