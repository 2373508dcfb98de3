package site

import (
	"encoding/json"
	"fmt"
	"html"
	"html/template"
	"net/url"
	"path"
	"slices"
	"strings"

	"highwater/book/course"
	"highwater/book/link"
	"highwater/text/secret"
)

// preview is a page that stands for a moment: other sites read from it what to show of a link,
// since they do not see what is after its "#". A reader who follows the link goes on to the lesson.
type preview struct {
	Lang    string
	Lesson  account
	Moment  moment
	Page    string // address of the lesson
	Address string // of this page; everything in it must be absolute
}

// rooted checks the address at which the site will be served.
func rooted(address string) (string, error) {
	u, err := url.Parse(address)
	if err != nil || !isOnWeb(u) || u.Fragment != "" || u.RawQuery != "" || u.User != nil {
		return "", fmt.Errorf("-url %q: expected the site's public URL, "+
			"such as https://kafka.example.org/highwater/", secret.Remove(address))
	}
	return strings.TrimSuffix(u.String(), "/") + "/", nil
}

// addPreviews adds a link preview for every stop of a lesson, or only for those that pages show.
func (s site) addPreviews(t *template.Template, draw *studio, url, lang string, a account) error {
	page := url + path.Join(lang, a.ID) + "/"
	if !draw.content.Lean {
		s.addFormerPages(draw, lang, a.ID)
	}
	for i, m := range a.Moments {
		isChapters := slices.ContainsFunc(course.Builtin(), func(r *course.Route) bool {
			return r.Picture == course.Stop{Lesson: a.ID, ID: m.ID}
		})
		if draw.content.Lean && i > 0 && !isChapters {
			continue
		}
		if err := s.addPreview(t, draw, preview{lang, a, m, page, page + m.ID + "/"}); err != nil {
			return err
		}
	}
	return nil
}

func (s site) addPreview(t *template.Template, draw *studio, p preview) error {
	frame, err := draw.frame(still{lang: p.Lang, theme: "light", lesson: p.Lesson.ID,
		stop: p.Moment.ID, shape: previewShape})
	if err != nil {
		return err
	}
	card, err := json.Marshal(p.oEmbed())
	if err != nil {
		return err
	}
	folder := path.Join(p.Lang, p.Lesson.ID, p.Moment.ID)
	s[path.Join(folder, "preview.png")] = &file{frame: frame, mime: "image/png"}
	s.page(path.Join(folder, "oembed.json"), card)
	return s.render(t, p, path.Join(folder, "index.html"))
}

// oEmbed is what oembed.com specifies for a page that can be shown in another. The frame is taller
// than a still, because it also holds the controls.
func (p preview) oEmbed() map[string]any {
	const form = `<iframe src="%s" title="%s" width="760" height="660" ` +
		`loading="lazy" allow="fullscreen; clipboard-write"></iframe>`
	figure := link.Link{Page: p.Page}.With("at", p.Moment.ID).With("ui", "figure")
	frame := fmt.Sprintf(form, html.EscapeString(figure.String()),
		html.EscapeString(p.Lesson.Title))
	return map[string]any{
		"version": "1.0", "type": "rich", "provider_name": "Highwater",
		"title": p.Lesson.Title, "html": frame, "width": 760, "height": 660,
		"thumbnail_url":   p.Address + "preview.png",
		"thumbnail_width": 1200, "thumbnail_height": 630,
	}
}
