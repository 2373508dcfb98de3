package article

import (
	"fmt"
	"slices"

	"highwater/publish/picture"
	"highwater/text/i18n"
	"highwater/viz/app"
)

// A figure whose block names moments sleeps: a page shows only their stills, until a press wakes
// the figure in the place of one. web/embed/waking.js does that.

func (f *Figure) sleeps() bool { return len(f.ownMoments) > 0 }

// standsInRow reports whether the figure has only a part of the column, beside its other stills.
func (f *Figure) standsInRow() bool { return len(f.ownMoments) > 1 }

// isOnlyMoments reports whether the figure has no image of its own, which would repeat its stills.
func (f *Figure) isOnlyMoments(images string) bool { return images != "" && f.sleeps() }

// isContinuedBy reports whether the next block has more stills of the same story, under a later
// sentence. A prompt ends a story.
func (f *Figure) isContinuedBy(next *Figure) bool {
	differs := func(key string) bool { return f.value(key) != next.value(key) }
	return f.sleeps() && next.sleeps() && f.subject() == next.subject() &&
		f.value("prompt") == "" && !slices.ContainsFunc([]string{"set", "rename", "hide"}, differs)
}

// joinStories marks the figures that go on in another block. Folded ones may stand between them.
func (d *Document) joinStories() {
	open := slices.DeleteFunc(slices.Clone(d.Figures), (*Figure).isFolded)
	for i := 1; i < len(open); i++ {
		if open[i-1].isContinuedBy(open[i]) {
			open[i-1].goesOn, open[i].follows = true, open[i-1]
		}
	}
}

// drawOwnMoments draws them as the woken figure does, so that no part of the picture moves at the
// press. A premise is written in the first still that has it.
func (f *Figure) drawOwnMoments(s *app.Session, o Options) error {
	layouts := f.layouts(o)
	if o.Images != "" {
		layouts = []layout{{width: imageWidth(o)}}
	}
	var said []string
	for i, m := range f.ownMoments {
		if err := openAt(s, f.drawnLink(), m); err != nil {
			return err
		}
		var framings []framing
		for _, l := range layouts {
			view := picture.Illustrate(s, l.width).FromTop()
			view.OmitsPremise = slices.Contains(said, view.Premise) || i == 0 && f.follows != nil
			framings = append(framings, framing{view: view, media: l.media})
		}
		said = append(said, framings[0].view.Premise)
		if err := f.drawMoment(s, m, framings, o); err != nil {
			return err
		}
		if !slices.ContainsFunc(f.ownMoments, func(m Moment) bool { return m.Choice != "" }) {
			f.DrawnMoments[i].Value = "" // nothing is compared
		}
	}
	return nil
}

// repeatsLine reports whether an earlier still of the block has the line of one of its moments.
func (f *Figure) repeatsLine(index int) bool {
	for earlier := range index {
		if index < len(f.ownMoments) && f.lineOfMoment(earlier) == f.lineOfMoment(index) {
			return true
		}
	}
	return false
}

// ownMomentsMarkup is empty unless the block names some.
func (f *Figure) ownMomentsMarkup(p page) (markup string) {
	if len(f.DrawnMoments) < len(f.ownMoments) {
		return ""
	}
	for i, m := range f.ownMoments {
		markup += fmt.Sprintf(`<span data-highwater-still="own"%s%s>%s%s</span>`,
			attributeMarkup("data-highwater-stop", m.Stop),
			attributeMarkup("data-choice", m.Choice), f.momentStill(i, p), f.wakingButton(i))
	}
	return markup
}

// wakingButton covers its still. That of a story's last still is always in view, and names a task.
func (f *Figure) wakingButton(index int) string {
	label := escape(f.texts.Say(i18n.Lang(f.lang), "embed.wake"))
	if index < len(f.ownMoments)-1 || f.goesOn {
		return `<button type="button">` + label + "</button>"
	}
	if prompt := f.value("prompt"); prompt != "" {
		label = rich(prompt)
	}
	return `<button type="button" data-task="">` + label + "</button>"
}
