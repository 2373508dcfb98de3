package main

import (
	"bufio"
	"errors"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/publish/article"
	"highwater/publish/site"
)

const serveHelp = `
Serves the lessons to your browser until you press Ctrl+C. Each LESSON is a name from
highwater lessons or a .lesson file; with none, the whole site is served. When you save a lesson
file, its open page shows the change or the errors, and stays at the same stop. A file of commands
opens as steps, beside its lines.

With a Markdown file instead, serve previews the article with its figures (see highwater article).
The page reloads when you save the file or its lesson files, and shows their errors.

  -addr ADDRESS    address to listen on; port 0 picks a free port (default 127.0.0.1:8080, or a
                   free port if that one is busy)
  -lang L          with a Markdown file: the language of the figures, ru or en
  -plan PLAN       with a Markdown file: show it with the blocks of a plan, as article does

Exit status: 0 interrupted, 2 invalid flags, names or files.`

const siteHelp = `
Writes a site that works on any static host, under any path. Each LESSON is a name from
highwater lessons or a .lesson file. Without LESSON or -article, the whole site is written.

  -o DIR           output directory: new, empty or previously written by this command. If a file
                   that you have added or edited is in the way, nothing is written
  -article NAME    include a chapter's page and lessons: basics, replication, storage, producer,
                   compaction-bug, mirroring or design; can be repeated
  -url URL         the site's public URL; adds a link preview for every stop
  -lean            leave out what a reader does not use: the previews of single stops, each
                   lesson's list of scenes (sheet.html), and the recordings of the plans' figures
  -source URL      the address of the repository on GitHub or GitLab; the pages then link to it, to
                   its scripts and to its releases
  -posts PATH      the path, from the site's root, of your own list of posts, such as posts/; the
                   pages then link to it
  -lang L          with selected lessons: write stills and previews only in ru or en
  -dark            with selected lessons: also write stills in the dark theme
  -fewer-stills    for hosts with small limits: leave out the stills of stops that no page needs,
                   which are the dark ones and those named after a variant
  -max-compression  add .br and .gz copies of every file, for hosts that serve them; takes minutes

Exit status: 0 success, 2 invalid flags, names or files.`

// webBundle holds the site's compiled modules and sources. It is empty after a plain go build.
var webBundle []byte

const installAdvice = "use a release archive, or install the full programs from a clone with " +
	"`go run ./cmd/release -install DIR`"

func runServe(args []string, out io.Writer) (int, error) {
	var o site.Options
	f := newFlags("serve")
	f.StringVar(&o.Addr, "addr", site.DefaultAddr, "address")
	f.StringVar(&o.Lang, "lang", "", "language of the figures")
	f.Func("plan", "plan", planFlag(&o.Plan))
	lessons, err := parseMixed(f, args)
	switch {
	case errors.Is(err, flag.ErrHelp):
		fmt.Fprintln(out, "usage: highwater serve [LESSON...|FILE.md] [flags]"+serveHelp)
		return exitOK, nil
	case err != nil:
		return exitUsage, err
	case o.Addr == "": // would listen on every interface
		return exitUsage, errors.New("-addr is empty: expected an address such as 127.0.0.1:8080")
	case len(lessons) == 1 && (article.IsMarkdown(lessons[0]) || o.Plan != ""):
		o.Markdown, lessons = lessons[0], nil
	case slices.ContainsFunc(lessons, article.IsMarkdown):
		return exitUsage, errors.New("serve previews one Markdown file, without other arguments")
	case o.Plan != "":
		return exitUsage, errors.New("-plan requires one Markdown file")
	case o.Lang != "":
		return exitUsage, errors.New("-lang requires a Markdown file")
	}
	if err := checkFigureLang(o.Lang); err != nil {
		return exitUsage, err
	}
	o.Dark = true
	return buildSite(o, lessons, out)
}

func runSite(args []string, out io.Writer) (int, error) {
	var o site.Options
	f := newFlags("site")
	f.StringVar(&o.Out, "o", "", "output directory")
	f.Func("article", "article", func(name string) error {
		o.Articles = append(o.Articles, strings.Fields(name)...)
		return nil
	})
	f.StringVar(&o.URL, "url", "", "public URL")
	f.BoolVar(&o.Lean, "lean", false, "only what a reader uses")
	f.StringVar(&o.Source, "source", "", "address of the repository")
	f.StringVar(&o.Posts, "posts", "", "path of a list of posts")
	f.StringVar(&o.Lang, "lang", "", "language of the stills")
	f.BoolVar(&o.Dark, "dark", false, "dark stills")
	f.BoolVar(&o.FewerStills, "fewer-stills", false, "only the stills that pages need")
	f.BoolVar(&o.MaxCompression, "max-compression", false, "compressed copies")
	lessons, err := parseMixed(f, args)
	switch {
	case errors.Is(err, flag.ErrHelp):
		fmt.Fprintln(out, "usage: highwater site [LESSON...] [flags] -o DIR"+siteHelp)
		return exitOK, nil
	case err != nil:
		return exitUsage, err
	case o.Out == "":
		return exitUsage, errors.New("specify the output directory with -o DIR")
	case o.Posts != "" && (!filepath.IsLocal(o.Posts) || strings.Contains(o.Posts, ":")):
		return exitUsage, fmt.Errorf("-posts %q: expected a path inside the site, such as posts/",
			o.Posts)
	}
	return buildSite(o, lessons, out)
}

func buildSite(o site.Options, lessons []string, out io.Writer) (int, error) {
	for _, name := range lessons {
		if isLessonFile(name) {
			if src, _ := readLimited(name, lesson.BytesMax); o.Out != "" && lesson.IsHistory(src) {
				return exitUsage, fmt.Errorf("%s is a history, which any site opens from its "+
					"link; copy that from `highwater serve`, or put it into an article", name)
			}
			o.Files = append(o.Files, name)
		} else {
			o.Lessons = append(o.Lessons, name)
		}
	}
	o.Bundle, o.Log = webBundle, flushingWriter{out}
	return siteStatus(site.Run(o))
}

func siteStatus(err error) (int, error) {
	if errors.Is(err, site.ErrNoCheckout) {
		err = errors.New("this build has no web modules, and can compile them only inside a " +
			"clone with Go installed; " + installAdvice)
	}
	if err != nil {
		return exitUsage, err
	}
	return exitOK, nil
}

// flushingWriter shows the progress of a long command as it happens.
type flushingWriter struct{ to io.Writer }

// Write writes and flushes.
func (w flushingWriter) Write(p []byte) (int, error) {
	n, err := w.to.Write(p)
	if buffered, ok := w.to.(*bufio.Writer); ok && err == nil {
		err = buffered.Flush()
	}
	return n, err
}
