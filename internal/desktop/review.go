package desktop

import (
	"io/fs"

	"highwater/assets"
	"highwater/core/lesson"
	"highwater/internal/course"
	"highwater/viz/font"
)

// reviewMarks are what the learner has ticked and answered on the end pages, by their texts.
// They outlast a visit to a lesson.
type reviewMarks struct {
	ticked map[string]bool
	chosen map[string]int // from 1
}

func playBuiltin(id string) (course.Played, error) {
	text, err := fs.ReadFile(assets.Lessons(), id+".lesson")
	if err != nil {
		return course.Played{}, err
	}
	l, err := lesson.Parse(id+".lesson", text)
	if err != nil {
		return course.Played{}, err
	}
	_, stops, err := l.Run("")
	return course.Played{Lesson: l, Stops: stops}, err
}

// showReview opens a route's end page. Its advice comes from playing the lessons.
func (a *App) showReview(r *course.Route) {
	lang := a.session.Status().Lang
	a.background(a.say("route.collecting"), func() func() {
		review, err := course.Builtin().Review(r, a.texts, lang, playBuiltin)
		return func() {
			if err != nil {
				a.showError(a.say("route.review"), err)
				return
			}
			a.setDialog(&dialog{title: a.say("route.review") + ": " + review.Title,
				body: func(c *column) { c.review(&review) }})
		}
	})
}

func (c *column) review(r *course.Review) {
	c.hint(c.progressText(r.Route) + " · " + c.say("route.solved",
		"n", c.settings.SolvedOn(r.Route), "of", len(r.Route.Required())))
	if n := r.Picture; n.Link != "" {
		c.cards("picture", c.width,
			[]card{{title: n.LessonTitle, detail: n.Text, open: c.follow(n.Link)}})
	}

	c.heading(c.say("route.questions"))
	for _, q := range r.Questions {
		c.quiz(q)
	}

	c.heading(c.say("route.checklist"))
	var list []card
	for _, n := range r.Checklist {
		list = append(list, card{title: n.Text, checkbox: true, done: c.marks.ticked[n.Text],
			open: func() { c.marks.ticked[n.Text] = !c.marks.ticked[n.Text] }})
	}
	c.cards("advice", c.width, list)

	c.heading(c.say("route.learned"))
	list = nil
	for _, n := range r.Takeaways {
		list = append(list, card{title: n.LessonTitle, detail: n.Text, open: c.follow(n.Link),
			done: c.settings.Done(n.Lesson), optional: n.Optional})
	}
	c.cards("takeaway", c.width, list)

	c.heading(c.say("route.challenge"))
	list = []card{{title: r.Challenge.Text, open: c.follow(r.Challenge.Link), accent: true}}
	if next := r.Next; next != nil {
		_, start := next.Start()
		list = append(list, card{title: c.say("route.next", "title", c.say(next.TitleKey())),
			open: c.follow(start)})
	}
	c.cards("onward", c.width, append(list, card{title: c.say("route.all"), open: c.showStart}))
}

func (c *column) quiz(q course.Quiz) {
	c.y += 8
	c.rich(q.Text, c.kit.T.Words(15))
	var list []card
	for i, answer := range q.Answers {
		entry := card{title: answer.Text, open: func() { c.marks.chosen[q.Text] = i + 1 }}
		if c.marks.chosen[q.Text] == i+1 {
			verdict, colours := c.say("route.wrong"), c.kit.T.Gone
			if answer.Right {
				verdict, colours = c.say("route.right"), c.kit.T.Live
			}
			entry.detail, entry.colours = "*"+verdict+"* "+answer.Reply, &colours
		}
		list = append(list, entry)
	}
	if c.marks.chosen[q.Text] > 0 {
		list = append(list, card{open: c.follow(q.Link),
			title: c.say("route.see", "title", font.Plain(q.LessonTitle))})
	}
	c.cards("answer", c.width, list)
}
