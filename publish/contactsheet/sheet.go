package contactsheet

import (
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/publish/claims"
	"highwater/text/markup"
)

// Sheet is one lesson in one language. All its texts are plain.
type Sheet struct {
	Lesson, Title, Claim string
	IsMachine            bool // each variant then has one scene, with nothing but its block
	Contradicts          []claims.Claim
	Params               []Param
	Variants             []Variant // the default one first; a lesson without any has one with no ID

	lang string
}

// Param is a parameter that `set` and `control` accept.
type Param struct {
	Name, Title, Default string
	Values               []string
	Range                string // empty if it takes only Values
}

// Variant is a named run of the lesson.
type Variant struct {
	ID, Title string
	Set       string // the values that it gives, as NAME=VALUE
	// Weakened are the keys of the texts that name the rules which it switches off.
	Weakened []string
	Ignores  []string // the parameters that change nothing in it
	Scenes   []Scene
}

// Scene is a finished figure. That of a file without marks has no name.
type Scene struct {
	Name, Claim string
	// Rows tell what can be named in it, once Sheet.List has run.
	Rows  []Row
	Stops []Stop
	// Block has the Markdown to copy: the scene's block, and one more for each of its questions and
	// tasks. It is empty if the scene has none of these.
	Block string
	// Keys say the same as the first block, for a link.
	Keys link.Link
}

// Stop is a moment that a figure can show.
type Stop struct {
	ID, Line string
	// InStory is false for a question, advice, a cure or a task, which a range plays through.
	InStory bool

	question, task string // the text of the one that it has
}

// Run is what a sheet needs of a variant's run. It leaves out the timeline, which is large.
type Run struct {
	Lesson   *lesson.Lesson
	Variant  lesson.Variant
	Stops    []lesson.Stop
	weakened []string
}

// Keep takes that from a run.
func Keep(run *lesson.Run) Run {
	var rules []string
	for i := range run.Stops {
		rules = append(rules, claims.Weakened(run, &run.Stops[i])...)
	}
	slices.Sort(rules)
	return Run{run.Lesson, run.Variant, run.Stops, slices.Compact(rules)}
}

// New makes the sheet of a lesson from the run of each of its variants. Source is what a block
// calls the lesson.
func New(source string, runs []Run, lang string) Sheet {
	l := runs[0].Lesson
	say := func(text lesson.Say) string { return markup.Plain(text.In(lang)) }
	sheet := Sheet{Lesson: l.ID, Title: say(l.Title), Claim: say(l.Claim), IsMachine: l.IsMachine(),
		lang: lang}
	if source == l.ID { // a built-in lesson
		for _, c := range claims.Contradicted(l.ID) {
			c = c.In(lang)
			c.Said, c.Truth = markup.Plain(c.Said), markup.Plain(c.Truth)
			sheet.Contradicts = append(sheet.Contradicts, c)
		}
	}
	for _, p := range l.Params {
		if len(p.Values) == 0 {
			continue
		}
		param := Param{Name: p.Name, Title: say(p.Title), Default: p.Default, Values: p.Values}
		if p.Range.Unit != "" {
			param.Range = p.Range.String()
		}
		sheet.Params = append(sheet.Params, param)
	}
	for i, run := range runs {
		v := Variant{ID: run.Variant.ID, Title: say(run.Variant.Title), Set: settings(run.Variant),
			Weakened: run.weakened}
		for _, p := range sheet.Params {
			if l.Ignores(v.ID, p.Name) {
				v.Ignores = append(v.Ignores, p.Name)
			}
		}
		head := "lesson: " + source + "\n"
		if i > 0 {
			head += "variant: " + v.ID + "\n"
		}
		if sheet.IsMachine {
			v.Scenes = []Scene{{Stops: []Stop{{ID: run.Stops[0].ID}}, Block: fenced(head)}}
		} else {
			v.Scenes = scenesOf(run.Stops, head, say)
		}
		sheet.Variants = append(sheet.Variants, v)
	}
	return sheet
}

func settings(v lesson.Variant) string {
	var pairs []string
	for _, s := range v.Set {
		pairs = append(pairs, s.Name+"="+s.Value)
	}
	return strings.Join(pairs, " ")
}

func scenesOf(stops []lesson.Stop, head string, say func(lesson.Say) string) (scenes []Scene) {
	for i, stop := range stops {
		if i == 0 || stop.Scene.Name != stops[i-1].Scene.Name {
			scenes = append(scenes, Scene{Name: stop.Scene.Name, Claim: say(stop.Claim)})
		}
		scene := &scenes[len(scenes)-1]
		isNarrative := stop.Ask == nil && !stop.Advice && !stop.Sandbox && stop.Cure == nil
		inStory := isNarrative ||
			stop.Scene.Name != "" && i == lesson.Climax(stops, stop.Scene.Name)
		listed := Stop{ID: stop.ID, Line: say(stop.Line), InStory: inStory}
		if stop.Ask != nil {
			listed.question = say(stop.Ask.Ask)
		} else if OffersTask(&stop) {
			listed.task = say(stop.Tasks[0].Text)
		}
		scene.Stops = append(scene.Stops, listed)
		if inStory {
			scene.Keys = keysUpTo(&stop)
		}
	}
	for i := range scenes {
		scenes[i].writeBlocks(head)
	}
	return scenes
}

// OffersTask reports whether the key task of a block accepts a stop.
func OffersTask(stop *lesson.Stop) bool {
	return len(stop.Tasks) > 0 && len(stop.Tasks[0].Moves) > 0
}

func (s *Scene) writeBlocks(head string) {
	var blocks []string
	story := head + s.storyKeys()
	inStory := func(stop Stop) bool { return stop.InStory }
	if slices.ContainsFunc(s.Stops, inStory) {
		blocks = append(blocks, fenced(story))
	}
	for i, stop := range s.Stops {
		switch {
		case stop.task != "":
			blocks = append(blocks, fenced(head+comment(stop.task)+"task: "+stop.ID+"\n"))
			if s.Keys.Fragment() == "" {
				s.Keys = s.Keys.With("from", stop.ID).With("at", stop.ID)
			}
		case stop.question != "" && slices.ContainsFunc(s.Stops[:i], inStory) &&
			slices.ContainsFunc(s.Stops[i+1:], inStory):
			blocks = append(blocks, fenced(story+comment(stop.question)+"ask: "+stop.ID+"\n"))
		}
	}
	s.Block = strings.Join(blocks, "\n\n")
}

func fenced(keys string) string { return "```highwater\n" + keys + "```" }

func comment(text string) string { return "# " + strings.Join(strings.Fields(text), " ") + "\n" }

// keysUpTo name the scene that ends at a stop.
func keysUpTo(stop *lesson.Stop) link.Link {
	if stop.Scene.Name != "" {
		return link.Link{}.With("scene", stop.Scene.Name)
	}
	return link.Link{}.With("to", stop.ID).WithOptional("control", stop.Slider)
}

func (s *Scene) storyKeys() (text string) {
	for _, key := range []string{"scene", "to", "control"} {
		if s.Keys.Has(key) {
			text += key + ": " + s.Keys.Get(key) + "\n"
		}
	}
	if slices.ContainsFunc(s.Stops, func(stop Stop) bool { return stop.Line != "" }) {
		text += "lines: titles\n"
	}
	return text
}
