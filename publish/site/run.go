package site

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"runtime/debug"
	"sync"
	"time"

	"highwater/publish/cache"
	"highwater/publish/folder"
	"highwater/publish/launch"
)

// DefaultAddr is where the server listens unless told otherwise.
const DefaultAddr = launch.DefaultAddr

// ErrNoCheckout is wrapped by Run's error when there is no bundle and none can be compiled.
var ErrNoCheckout = launch.ErrNoCheckout

// Options say what to build and where it goes.
type Options struct {
	Content
	Bundle []byte // from MakeBundle; without it, the current checkout is compiled
	Log    io.Writer

	Addr     string
	Watch    bool   // rebuild when the checkout changes
	Markdown string // preview this article, with figures in Lang
	Plan     string // and with the blocks of this plan

	Out            string // write the site to this directory instead of serving it
	URL            string // the site's public address, for link previews
	Source         string // the address of its repository, to which its pages link
	Precompress    bool   // write .br and .gz copies of every file
	MaxCompression bool
}

// Run builds the site and writes it to o.Out, or serves it until the user interrupts the program.
func Run(o Options) error {
	defer debug.SetGCPercent(debug.SetGCPercent(300)) // a build allocates a lot and keeps little
	const heapWanted = 1800 << 20                     // past that, it collects more often
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(min(debug.SetMemoryLimit(-1), heapWanted)))
	kept := cache.Open(o.Log)
	defer kept.Trim()
	b, err := newBuilder(o, kept)
	switch {
	case err != nil:
		return err
	case o.Markdown != "":
		return b.serveArticle(o.Addr, &previewed{file: o.Markdown, plan: o.Plan, lang: o.Lang})
	case o.Out == "":
		return b.serve(o.Addr)
	case o.MaxCompression:
		b.effort = full
	case o.Precompress:
		b.effort = standard
	}
	return folder.Locked(o.Out, b.log, func() error { return b.export(o.Out) })
}

func newBuilder(o Options, kept *cache.Cache) (b builder, err error) {
	b = builder{content: o.Content, address: o.URL, watched: o.Watch, cache: kept, log: o.Log}
	b.source, err = parseRepository(o.Source)
	if err != nil {
		return b, err
	}
	b.bundled = len(o.Bundle) > 0
	if b.bundled {
		b.origin, err = openBundle(o.Bundle)
	} else {
		var c checkout
		c, err = findCheckout()
		c.cache = kept
		b.origin = c
	}
	return b, err
}

// compiledOnce is an origin whose modules do not change between builds.
type compiledOnce struct {
	origin
	once func() (*moduleStore, error)
}

func (c compiledOnce) modules() (*moduleStore, error) { return c.once() }

func (b builder) serve(addr string) error {
	l, err := listen(addr, addr == DefaultAddr)
	if err != nil {
		return err
	}
	defer l.Close()
	if !l.Addr().(*net.TCPAddr).IP.IsLoopback() {
		b.effort = light
	}
	v := &server{drafts: b.content.Files}
	w := newWatcher(b.content.Files)
	if c, ok := b.origin.(checkout); ok && b.watched {
		for _, dir := range watchedFolders {
			w.paths = append(w.paths, filepath.Join(c.root, dir))
		}
		v.watch = w
	}
	sources := b.origin
	b.origin = compiledOnce{sources, sync.OnceValues(sources.modules)}
	stamp := w.stamp()
	built, err := b.firstBuild()
	if err != nil {
		return err
	}
	v.current.Store(&built)
	fmt.Fprintf(b.log, "Highwater is at http://%s/ (press Ctrl+C to stop)\n", l.Addr())
	for _, file := range b.content.Files {
		fmt.Fprintf(b.log, "Preview %s at http://%s/%s\n", file, l.Addr(), draftPage(file))
	}
	go func(b builder) { // while the reader finds a lesson
		if !b.bundled { // the compiler would take the processors from the first page
			if _, err := built.find("index.html"); err != nil {
				printError(os.Stderr, err)
			}
		}
		if err := b.compilePlayer(newProgress(b.log)); err != nil {
			printError(os.Stderr, err)
		}
	}(b)
	if len(w.paths) > 0 {
		go w.run(stamp, func() error {
			if v.watch != nil {
				b.origin = compiledOnce{sources, sync.OnceValues(sources.modules)}
			}
			if err := b.compilePlayer(newProgress(io.Discard)); err != nil {
				return err
			}
			again, err := b.build(newProgress(io.Discard))
			if err == nil {
				v.current.Store(&again)
			}
			return err
		})
	}
	return serveUntilInterrupt(&http.Server{Handler: v, ReadHeaderTimeout: 10 * time.Second}, l)
}

// compilePlayer compiles the module that a browser asks for first. The others share its packages.
func (b builder) compilePlayer(report *progress) error {
	store, err := b.origin.modules()
	if err != nil || store.compile == nil {
		return err
	}
	const title = "the chapters can be read; compiling the simulator for tries and the sandbox " +
		"(slow the first time)"
	err = report.stage(title, func() error {
		_, err := store.get(svgProgram)
		return err
	})
	if err == nil {
		report.printf("the simulator is ready")
	}
	return err
}

func serveUntilInterrupt(h *http.Server, l net.Listener) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	context.AfterFunc(ctx, func() { _ = h.Close() })
	if err := h.Serve(l); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// watchedFolders hold all that the site's pages and modules are made from.
var watchedFolders = []string{"assets", "book", "cmd", "core", "explain", "ops", "publish", "sim",
	"text", "viz", "web"}
