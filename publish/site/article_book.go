package site

import (
	"net/url"
	"path"
	"slices"
	"strings"

	"highwater/book/course"
	"highwater/publish/article"
	"highwater/text/i18n"
)

// bookLink leads from a finished page to the site that has its lessons.
type bookLink struct{ Href, Lead, Title string }

// linkToBook leads to the chapter that has the most of a post's figures, or else to the front page.
func linkToBook(doc *article.Document, lang string, words *i18n.Texts) *bookLink {
	say := func(key string, args ...any) string { return words.Say(i18n.Lang(lang), key, args...) }
	link := &bookLink{Href: doc.Site + lang + "/", Lead: say("author.book"), Title: "Highwater"}
	most := 0
	for i, chapter := range course.Builtin().Chapters() {
		isElsewhere := func(f *article.Figure) bool { return chapter.Index(f.Lesson) < 0 }
		if count := len(slices.DeleteFunc(slices.Clone(doc.Figures), isElsewhere)); count > most {
			most = count
			link.Href = doc.Site + lang + "/articles/" + chapter.ID + "/"
			link.Title = say("author.book-chapter", "n", i+1, "title", say(chapter.TitleKey()))
		}
	}
	return link
}

// relativeAddresses returns those of the assets and the site, as seen from a page that is published
// on that site with its assets beside it. Such a page works under any name and scheme of its host.
// beside is the path from the page to the assets. For any other page, both stay as they are.
func relativeAddresses(root, beside, site string) (ownRoot, ownSite string) {
	page, endsSo := strings.CutSuffix(root, "/"+beside)
	below, isOnSite := strings.CutPrefix(page+"/", site)
	if u, err := url.Parse(site); err != nil || !u.IsAbs() || !endsSo || !isOnSite {
		return root, site
	}
	return beside, path.Clean(strings.Repeat("../", strings.Count(below, "/"))) + "/"
}
