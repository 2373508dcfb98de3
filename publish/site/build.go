package site

import (
	"errors"
	"fmt"
	"io"
	"path"
	"path/filepath"
	"strings"

	"golang.org/x/sync/errgroup"

	"highwater/publish/cache"
)

// builder holds the settings of a site build.
type builder struct {
	origin   origin
	bundled  bool // the origin needs no compiler
	content  Content
	delivery delivery
	effort   effort
	address  string // public URL of the site; without it there are no link previews
	source   repository
	watched  bool
	draft    *articleDraft
	cache    *cache.Cache
	log      io.Writer
}

// sources reads what the builder's site is made of.
func (b builder) sources() (sources, error) {
	src, err := readSources(b.origin.files())
	if err == nil {
		err = src.choose(b.content)
	}
	src.address, src.watched, src.delivery = b.address, b.watched, b.delivery
	src.draft, src.repository, src.cache = b.draft, b.source, b.cache
	if b.delivery == served && !src.forArticle { // dropUnusedAssets needs all pages
		src.schedule = schedule{onRequest: true, effort: b.effort}
	}
	return src, err
}

// build compiles the WebAssembly modules and assembles the site around them. For the server, it
// leaves whatever is slow to be built on request.
func (b builder) build(report *progress) (built site, err error) {
	src, err := b.sources()
	if err != nil {
		return nil, err
	}
	title := fmt.Sprintf("rendering the lessons (%d)", len(src.lessons))
	if src.schedule.onRequest {
		title = fmt.Sprintf("reading the lessons (%d)", len(src.lessons))
	} else if !b.bundled && b.delivery != served {
		title = "compiling WebAssembly (slow the first time) and " + title
	}
	if err := report.stage(title, func() (err error) {
		built, err = b.compileAndRender(src)
		return err
	}); err != nil {
		return nil, err
	}
	var work []string
	if b.effort != uncompressed {
		work = append(work, "compressing")
	}
	if b.address != "" {
		work = append(work, "rendering link previews")
	}
	title = strings.Join(work, " and ")
	if title == "" {
		return built, nil
	}
	return built, report.stage(title, func() error { return built.pack(b.effort, b.cache, report) })
}

func (b builder) compileAndRender(src sources) (site, error) {
	store, err := b.origin.modules()
	if err != nil {
		return nil, err
	}
	var compiled modules
	var compiler errgroup.Group
	if b.delivery == served && store.compile != nil {
		compiled, src.compiler = modules{loader: store.loader}, store
	} else {
		compiler.Go(func() (err error) {
			compiled, err = store.neededFor(src.Content)
			return err
		})
	}
	lessons, err := renderLessons(src)
	if err := errors.Join(compiler.Wait(), err); err != nil {
		return nil, err
	}
	src.modules = compiled
	return assemble(src, lessons)
}

// assemble makes the site from its sources.
func assemble(src sources, lessons renderedLessons) (site, error) {
	s, g := lessons.files, guide{lessons: src.indexed, texts: src.texts}
	words, err := g.words("page.")
	if err != nil {
		return nil, err
	}
	src.js["words.js"], err = wordsModule(words)
	if err != nil {
		return nil, err
	}
	if err := g.readBook(src); err != nil {
		return nil, err
	}
	src.js["sections.js"], err = g.sectionsModule(src.Content)
	if err != nil {
		return nil, err
	}
	src.css["tokens.css"] = tokensCSS()
	a, err := s.addAssets(src)
	if err != nil {
		return nil, err
	}
	for name, body := range src.plain {
		s.page(name, body)
	}
	if err := s.addFigurePages(src, a); err != nil {
		return nil, err
	}
	if err := s.addPages(g, src, a, lessons); err != nil {
		return nil, err
	}
	if err := s.addMissingPage(g, src, a); err != nil {
		return nil, err
	}
	if src.forArticle {
		s.dropUnusedAssets()
	}
	s.page(buildFile, []byte(a.build))
	build := func(to site) error { return to.addKeeper(src, a, s) }
	return s, src.schedule.add(s, build, keeper)
}

// export writes the site to a directory.
func (b builder) export(dir string) error {
	out, err := openSiteFolder(dir)
	if err != nil {
		return err
	}
	if b.address != "" {
		b.address, err = rooted(b.address)
		if err != nil {
			return err
		}
	}
	dir, err = filepath.Abs(dir)
	if err != nil {
		return err
	}
	b.delivery = precompressed
	if b.effort == uncompressed {
		b.delivery = gzipOnly
	}
	report := newProgress(b.log)
	built, err := b.build(report)
	if err != nil {
		return err
	}
	var notes strings.Builder // the stage writes to the log meanwhile
	err = report.stage("writing "+dir, func() error { return built.save(out, &notes) })
	fmt.Fprint(b.log, notes.String())
	if err != nil {
		return err
	}
	reused, made := b.cache.Counts()
	report.printf("done: %d files; %d of %d parts came from the cache", len(out.Names()), reused,
		reused+made)
	b.printSummary(built)
	return nil
}

func (b builder) printSummary(built site) {
	for _, name := range sorted(built) {
		if f := built[name]; f.mime == mimes[".wasm"] {
			fmt.Fprintf(b.log, "%s: %.2f MB (Brotli %.2f MB, gzip %.2f MB)\n", path.Base(name),
				megabytes(f.body), megabytes(f.packed["br"]), megabytes(f.packed["gzip"]))
		}
	}
	for _, note := range limitNotes(built.sizes()) {
		fmt.Fprintln(b.log, note)
	}
	fmt.Fprintln(b.log, "Upload the directory to a static host.")
	if b.effort == standard {
		fmt.Fprintln(b.log, "Before publishing, add -max-compression for smaller downloads.")
	}
}

func megabytes(b []byte) float64 { return float64(len(b)) / 1e6 }
