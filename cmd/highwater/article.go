package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"highwater/assets"
	"highwater/publish/article"
	"highwater/publish/cache"
	"highwater/publish/site"
	"highwater/viz/app"
)

const articleHelp = `
Plays the fenced highwater blocks of a Markdown or MDX file, and writes it as DIR/index.md with
recorded figures in their place. Their files, and the lessons that they link to, go to
DIR/highwater. DIR can be a Hugo page bundle or a folder in the docs of MkDocs. If any block or
#at= link is wrong, nothing is written. Also prints the common claims that the lessons contradict.

  -o DIR           output directory. If a file that you have added or edited is in the way, nothing
                   is written
  -page            write a finished page, DIR/index.html, in place of the Markdown. Its link preview
                   has a picture if -url is a whole address
  -plan PLAN       first insert the blocks of a plan into their sections: storage, producer,
                   compaction-bug, mirroring, or a Markdown file. The plan also marks up a plain
                   text, and offers sentences for the wrong ones. FILE.md itself is not changed
  -correct         make the corrections of the plan and of the post's own blocks, in the output and
                   in the text that -source writes, and print each. A sentence that has been
                   edited since its correction was written is left alone
  -source FILE     with -plan: write the text with those blocks to FILE, which must be new or be
                   FILE.md itself. -o is then optional
  -name FILE       name of the Markdown file in DIR (default index.md); FILE.mdx writes MDX
  -assets DIR      directory for the other files, which the articles of a series can share
                   (default DIR/highwater, or DIR/highwater-NAME with -name NAME.md)
  -url URL         where readers get that directory (default: its path from the Markdown file)
  -site URL        link to the lessons of a hosted site, and write no lesson pages or WebAssembly.
                   A figure that cannot be recorded runs that site's simulator. A figure of your
                   own lesson has a link only if the site is on the same origin as the assets.
                   With -images, each image links to its stop there
  -lang L          language of the figures, ru or en (default: from the front matter, or en)
  -images FORMAT   write plain Markdown images that are legible on a phone, and no script: png, or
                   gif to animate ranges
  -wide            with -images: lay them out for a large screen instead
  -habr            write for Habr's editor: images with a width that fits a phone and a laptop,
                   its spoilers and anchors, and no front matter. -images is then gif by default

Exit status: 0 success, 2 invalid flags, blocks, links or files.`

const defaultArticleName = "index.md"

func runArticle(args []string, out io.Writer) (int, error) {
	var dir, name string
	var input articleInput
	play := article.Options{Texts: assets.Texts}
	output := site.ArticleOutput{Bundle: webBundle, Log: flushingWriter{out}}
	f := newFlags("article")
	f.StringVar(&dir, "o", "", "output directory")
	f.StringVar(&name, "name", defaultArticleName, "name of the Markdown file")
	f.StringVar(&output.Assets, "assets", "", "directory for the other files")
	f.StringVar(&output.URL, "url", "", "URL of the assets")
	f.Func("plan", "plan", planFlag(&input.plan))
	f.BoolVar(&input.corrects, "correct", false, "make the corrections")
	f.StringVar(&input.sourceCopy, "source", "", "file for the text with the plan's blocks")
	f.StringVar(&input.hosted, "site", "", "URL of a hosted site")
	f.BoolVar(&output.IsPage, "page", false, "write a finished page")
	f.BoolVar(&play.Wide, "wide", false, "wide images")
	f.StringVar(&play.Lang, "lang", "", "language of the figures")
	f.StringVar(&play.Images, "images", "", "png or gif")
	f.BoolVar(&input.isForHabr, "habr", false, "write for Habr's editor")
	files, err := parseMixed(f, args)
	if input.isForHabr {
		play.Images = cmp.Or(play.Images, "gif")
	}
	switch {
	case errors.Is(err, flag.ErrHelp):
		fmt.Fprintln(out, "usage: highwater article FILE.md [flags] -o DIR"+articleHelp)
		return exitOK, nil
	case err != nil:
		return exitUsage, err
	case len(files) != 1:
		return exitUsage, errors.New("specify one Markdown file")
	case input.sourceCopy != "" && input.plan == "":
		return exitUsage, errors.New("-source requires -plan")
	case dir == "" && input.sourceCopy == "":
		return exitUsage, errors.New("specify the output directory with -o DIR")
	case name != filepath.Base(name) || !article.IsMarkdown(name):
		return exitUsage, fmt.Errorf("-name %s: expected a file name such as post.md", name)
	case !slices.Contains([]string{"", "png", "gif"}, play.Images):
		return exitUsage, fmt.Errorf("-images %s: expected png or gif", play.Images)
	case output.IsPage && (play.Images != "" || dir == "" || article.IsMDX(files[0])):
		return exitUsage, errors.New("-page needs -o DIR and a Markdown file, and its figures " +
			"are live: it takes neither MDX, -images nor -habr")
	case play.Wide && play.Images == "":
		return exitUsage, errors.New("-wide requires -images")
	}
	input.hosted, err = siteURL(input.hosted)
	if err != nil {
		return exitUsage, err
	}
	input.file = files[0]
	if dir != "" {
		output.Markdown, output.Live = filepath.Join(dir, name), play.Images == ""
		output.Assets = cmp.Or(output.Assets, filepath.Join(dir, assetsDirFor(name)))
	}
	if output.IsPage {
		play.OwnPage = true
		output.Markdown = strings.TrimSuffix(output.Markdown, filepath.Ext(name)) + ".html"
	}
	return siteStatus(writeArticle(input, play, output))
}

// articleInput is the text of an article, and what goes into it.
type articleInput struct {
	file, plan string
	sourceCopy string // the file that gets the text with the plan's blocks
	hosted     string // the address of a site with the lessons
	isForHabr  bool
	corrects   bool
}

// siteURL refuses a relative address, which is more likely a host without its scheme.
func siteURL(given string) (string, error) {
	switch {
	case given == "":
		return "", nil
	case !strings.HasPrefix(given, "/") && !strings.Contains(given, "://"):
		return "", fmt.Errorf("-site %q: the address must begin with https://, http:// or /", given)
	}
	return site.ParseDirectoryURL("-site", given)
}

// writeArticle only checks the figures if the output has no Markdown file.
func writeArticle(input articleInput, play article.Options, output site.ArticleOutput) error {
	defer debug.SetGCPercent(debug.SetGCPercent(300)) // drawing allocates a lot and keeps little
	if err := checkFigureLang(play.Lang); err != nil {
		return err
	}
	doc, err := article.ReadWithPlan(input.file, input.plan)
	if err == nil && input.corrects {
		doc, err = doc.Corrected(play.Lang)
	}
	if err != nil {
		return err
	}
	if err := input.checkSourceCopy(doc, output.Markdown); err != nil {
		return err
	}
	doc.Site, doc.MDX = input.hosted, doc.MDX || article.IsMDX(output.Markdown)
	doc.Habr, doc.IsPage = input.isForHabr, output.IsPage
	play.Lessons, err = app.BuiltinSources()
	if err != nil {
		return err
	}
	var printing sync.Mutex
	play.Progress = func(line string) {
		printing.Lock()
		defer printing.Unlock()
		fmt.Fprintln(output.Log, line)
	}
	play.Cache = cache.Open(output.Log)
	defer play.Cache.Trim()
	prepare := doc.Play
	if output.Markdown == "" {
		prepare = doc.Check
	}
	if err := prepare(play); err != nil {
		return err
	}
	if input.isRewritten() {
		doc.CountOwnLines()
	}
	for _, remark := range site.Remarks(doc) {
		fmt.Fprintln(output.Log, remark)
	}
	if output.Markdown != "" {
		output.Figures = play
		if err := site.WriteArticle(doc, output); err != nil {
			return err
		}
	}
	return input.writeSourceCopy(doc, output.Log)
}

// assetsDirFor lets articles with different names share a directory.
func assetsDirFor(name string) string {
	if name == defaultArticleName || name == defaultArticleName+"x" {
		return "highwater"
	}
	return "highwater-" + strings.ReplaceAll(strings.TrimSuffix(name, filepath.Ext(name)), ".", "-")
}

func checkFigureLang(lang string) error {
	if lang != "" && lang != "en" && lang != "ru" {
		return fmt.Errorf("-lang %s: expected en or ru", lang)
	}
	return nil
}
