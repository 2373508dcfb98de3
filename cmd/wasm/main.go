//go:build !js

// Command wasm is Highwater in the browser. Compiled for js/wasm it is the program that the page
// loads; run natively it builds that program from the same package, makes the site around it and
// serves it on this machine, or writes it into a folder for any host.
//
//	go run ./cmd/wasm                 serve on a loopback address
//	go run ./cmd/wasm -o public       write a static site
//	    -url https://your.host/       with previews of its links for other sites
//	    -max-compression              with the smallest downloads, for publishing
//
// The native program has two stages, so that it can report on its own compilation: launch.go only
// compiles and starts builder.go, which does the work. `go run -tags builder` skips the first.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"

	"highwater/publish/launch"
)

// options are the values of the flags.
type options struct {
	addr, out, url        string
	watch, maxCompression bool
}

func main() {
	var o options
	flag.StringVar(&o.addr, "addr", launch.DefaultAddr,
		"listen on this `address`; port 0 picks a free port")
	flag.StringVar(&o.out, "o", "", "write the site to this `directory` and exit")
	flag.BoolVar(&o.watch, "watch", false, "rebuild and reload open pages when a file changes")
	flag.StringVar(&o.url, "url", "", "with -o: the site's public `URL`; adds link previews")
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
	case o.out == "" && o.url != "":
		return errors.New("-url requires -o DIR")
	case o.out == "" && o.maxCompression:
		return errors.New("-max-compression requires -o DIR")
	}
	return start(o)
}
