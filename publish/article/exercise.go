package article

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"highwater/book/lesson"
	"highwater/publish/inventory"
	"highwater/text/i18n"
	"highwater/viz/app"
)

// exercise is what a block lets its reader do, besides watching and moving the control.
type exercise struct {
	question   *Question
	hold       string   // the stop at which the figure waits for the answer
	waits      []string // the stops at which it waits for a decision
	canBeTried bool
	task       *lesson.Task
	typed      string // the parameter of the control, if the reader can type its value
	lastStop   string // of the lesson, in the range of a figure that shows steps
	machine    bool
	hasCards   bool // it is a machine that draws its own line and time bar
	isLevel    bool
	list       *inventory.List // nil unless it has terms or renames
	texts      *i18n.Texts
}

// Question asks for a prediction. Its texts have `code` and *emphasis*.
type Question struct {
	ID, Text string
	Answers  []Answer
	// JudgedAt is the stop that shows the answer, if the figure waits there for a move that may
	// change it. Otherwise it is empty, and the answer is judged at the end.
	JudgedAt string
}

// Answer is a choice, and what is said to the reader who makes it.
type Answer struct {
	Text, Reply string
	Right       bool
}

const answersLeast, answersMost = 2, 6

// questionKey matches the keys of a block that holds a question instead of a figure.
var questionKey = regexp.MustCompile(`^(question|right|(answer|reply)[1-6])$`)

func (f *Figure) isQuestion() bool {
	return slices.ContainsFunc(slices.Collect(maps.Keys(f.options)), questionKey.MatchString)
}

// Questions returns those that stand in blocks of their own.
func (d *Document) Questions() (list []Question) {
	for _, f := range d.questions {
		list = append(list, *f.question)
	}
	return list
}

// SetTexts gives the blocks their labels. That is all of Play that HTML needs, if its caller draws
// the figures itself.
func (d *Document) SetTexts(texts *i18n.Texts, lang string) {
	for _, f := range d.blocks() {
		f.texts, f.lang = texts, cmp.Or(f.value("lang"), lang, "en")
	}
}

func (f *Figure) readQuestion() {
	f.question = &Question{ID: f.value("id"), Text: f.value("question")}
	used := []string{"id", "lang", "question", "right", "section", "after", "claims"}
	for i := range answersMost {
		n := strconv.Itoa(i + 1)
		if f.value("answer"+n) == "" {
			break
		}
		used = append(used, "answer"+n, "reply"+n)
		f.question.Answers = append(f.question.Answers, Answer{Text: f.value("answer" + n),
			Reply: f.value("reply" + n), Right: f.value("right") == n})
	}
	for _, key := range slices.Sorted(maps.Keys(f.options)) {
		if !slices.Contains(used, key) {
			f.problems.add(f.options[key].line, "%s does not belong to this question: it has no "+
				"figure, and its answers are numbered from 1 without a gap", key)
		}
	}
	switch answers := f.question.Answers; {
	case f.inline != "":
		f.problems.add(f.inlineAt, "a block holds a question or a lesson, not both")
	case f.question.Text == "" || len(answers) < answersLeast:
		f.problems.add(f.line, "a question needs `question:`, `answer1:` and `answer2:`")
	case !slices.ContainsFunc(answers, func(a Answer) bool { return a.Right }):
		f.problems.add(cmp.Or(f.options["right"].line, f.line),
			"right: expected the number of the right answer, from 1 to %d", len(answers))
	}
}

// readExercise takes what a figure names from its lesson. The session is at the figure's link.
func (f *Figure) readExercise(s *app.Session) {
	run := s.History()
	if control := s.FigureReport().Control; control != nil {
		for _, p := range run.Lesson.Params {
			if p.Name == control.Name && hasUnlistedValues(&p) {
				f.typed = p.Name
			}
		}
	}
	report := s.FigureReport()
	f.machine = report.Offer.Machine != nil
	f.hasCards = f.machine && report.Offer.Machine.Game != nil
	f.isLevel = f.hasCards && report.Offer.Machine.Game.Level != nil
	f.waits = nil
	if f.IsStepped() {
		f.lastStop = s.Status().Figure.Still
		return
	}
	for _, stop := range report.Stops {
		if stop.Waits {
			f.waits = append(f.waits, stop.ID)
		}
	}
	if f.value("task") != "" {
		f.readTask(run.Stops)
	} else if f.value("ask") != "" {
		f.readAsk(run.Stops)
	}
}

// hasUnlistedValues reports whether a parameter's range has more values than its list.
func hasUnlistedValues(p *lesson.Param) bool {
	unlisted := p.Range.High - p.Range.Low + 1
	for _, value := range p.Values {
		if p.Range.Has(p.Number(value)) {
			unlisted--
		}
	}
	return p.Range.Unit != "" && unlisted > 0
}

func (f *Figure) readAsk(stops []lesson.Stop) {
	var offered []string
	var before string
	for _, stop := range stops {
		if slices.Contains(f.stops, stop.ID) {
			before = stop.ID
		}
		if stop.Ask == nil || before == "" || before == f.stops[len(f.stops)-1] {
			continue
		}
		if stop.Named(f.value("ask")) {
			f.hold, f.question = before, questionOf(stop.Ask, f.lang)
			if slices.Contains(f.waits, stop.Ask.Result) {
				f.question.JudgedAt = stop.Ask.Result
			}
			return
		}
		offered = append(offered, stop.ID)
	}
	f.problems.add(f.options["ask"].line, "ask %.40q: expected a question between the figure's "+
		"stops; it has %s", f.value("ask"), cmp.Or(strings.Join(offered, ", "), "none"))
}

func questionOf(ask *lesson.Question, lang string) *Question {
	q := &Question{Text: ask.Ask.In(lang)}
	for i, answer := range ask.Answers {
		reply := ask.Because
		if !answer.Right {
			reply = cmp.Or(ask.Replies[i], reply)
		}
		q.Answers = append(q.Answers,
			Answer{Text: answer.Say.In(lang), Reply: reply.In(lang), Right: answer.Right})
	}
	return q
}

func (f *Figure) readTask(stops []lesson.Stop) {
	for _, key := range []string{"scene", "from", "to", "at", "control", "ask"} {
		if o, given := f.options[key]; given {
			f.problems.add(o.line, "a task has no %s; remove either key", key)
		}
	}
	for _, stop := range stops {
		if stop.Named(f.value("task")) && len(stop.Tasks) > 0 && len(stop.Tasks[0].Moves) > 0 {
			f.task = &stop.Tasks[0]
			return
		}
	}
	f.problems.add(f.options["task"].line, "task %.40q: expected a sandbox stop whose first task "+
		"has moves", f.value("task"))
}
