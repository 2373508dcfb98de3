//go:build !js

// Command wasm is Highwater in the browser. Compiled for js/wasm it is the program that the page
// loads; run natively it builds that program from the same package, makes the site around it and
// serves it on this machine, or writes it into a folder for any host.
//
//	go run ./cmd/wasm                 serve on a loopback address
//	go run ./cmd/wasm -o public       write a static site
//	    -url https://your.host/       with previews of its links for other sites
//	    -max-compression              with the smallest downloads, for publishing
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/signal"
	"runtime/debug"
	"time"
)

// usualAddr is used unless another address is asked for.
const usualAddr = "127.0.0.1:8080"

// options are the command-line flags.
type options struct {
	addr, out, address    string
	watch, maxCompression bool
}

func main() {
	debug.SetGCPercent(300) // a build allocates a lot and keeps little
	var o options
	flag.StringVar(&o.addr, "addr", usualAddr, "listen on this `address`; port 0 picks a free port")
	flag.StringVar(&o.out, "o", "", "write the site to this `directory` and exit")
	flag.BoolVar(&o.watch, "watch", false, "rebuild and reload open pages when a file changes")
	flag.StringVar(&o.address, "url", "", "with -o: the site's public `URL`; adds link previews")
	flag.BoolVar(&o.maxCompression, "max-compression", false,
		"with -o: make downloads as small as possible (takes a few minutes)")
	flag.Usage = func() {
		fmt.Fprintln(flag.CommandLine.Output(), "usage: go run ./cmd/wasm "+
			"[-addr ADDRESS] [-watch] | -o DIR [-url URL] [-max-compression]")
		flag.PrintDefaults()
	}
	flag.Parse()
	if err := run(o, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, "wasm:", err)
		os.Exit(1)
	}
}

func run(o options, rest []string) error {
	switch {
	case len(rest) > 0:
		return fmt.Errorf("unexpected argument %q: see -help", rest[0])
	case o.out != "" && o.watch:
		return errors.New("-watch cannot be combined with -o")
	case o.out == "" && o.address != "":
		return errors.New("-url requires -o DIR")
	case o.out == "" && o.maxCompression:
		return errors.New("-max-compression requires -o DIR")
	}
	place, err := findCheckout()
	if err != nil {
		return err
	}
	b := builder{checkout: place, effort: light, address: o.address, watched: o.watch,
		log: os.Stdout}
	if o.out != "" {
		b.effort = standard
		if o.maxCompression {
			b.effort = full
		}
		return b.export(o.out)
	}
	// The address first: a taken port should be told before a minute of compiling.
	l, err := listen(o.addr, o.addr == usualAddr)
	if err != nil {
		return err
	}
	defer l.Close()
	built, err := b.inMemory()
	if err != nil {
		return err
	}
	var v server
	v.current.Store(&built)
	if o.watch {
		w := newWatcher(place.root)
		v.watch = w
		go w.run(func() error {
			again, err := b.inMemory()
			if err == nil {
				v.current.Store(&again)
			}
			return err
		})
	}
	fmt.Printf("Highwater is at http://%s/ (press Ctrl+C to stop)\n", l.Addr())
	return serve(&http.Server{Handler: &v, ReadHeaderTimeout: 10 * time.Second}, l)
}

// assemble makes the site from its sources.
func assemble(src sources, lessons renderedLessons) (site, error) {
	s, g := lessons.files, guide{lessons: src.lessons, texts: src.texts}
	words, err := g.words("page.")
	if err != nil {
		return nil, err
	}
	if src.js["words.js"], err = wordsModule(words); err != nil {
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
	if err := s.addPages(g, src, a, lessons.accounts); err != nil {
		return nil, err
	}
	return s, s.addKeeper(src.keeper)
}

// serve answers until the user interrupts the program.
func serve(h *http.Server, l net.Listener) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	go func() {
		<-ctx.Done()
		_ = h.Close() // readers of a local page need no farewell
	}()
	if err := h.Serve(l); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}
