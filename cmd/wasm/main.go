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
	"errors"
	"flag"
	"fmt"
	"os"

	"highwater/internal/publish/site"
)

func main() {
	o := site.Options{Log: os.Stdout, Precompress: true}
	flag.StringVar(&o.Addr, "addr", site.DefaultAddr,
		"listen on this `address`; port 0 picks a free port")
	flag.StringVar(&o.Out, "o", "", "write the site to this `directory` and exit")
	flag.BoolVar(&o.Watch, "watch", false, "rebuild and reload open pages when a file changes")
	flag.StringVar(&o.URL, "url", "", "with -o: the site's public `URL`; adds link previews")
	flag.BoolVar(&o.MaxCompression, "max-compression", false,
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

func run(o site.Options, rest []string) error {
	switch {
	case len(rest) > 0:
		return fmt.Errorf("unexpected argument %q: see -help", rest[0])
	case o.Out != "" && o.Watch:
		return errors.New("-watch cannot be combined with -o")
	case o.Out == "" && o.URL != "":
		return errors.New("-url requires -o DIR")
	case o.Out == "" && o.MaxCompression:
		return errors.New("-max-compression requires -o DIR")
	}
	return site.Run(o)
}
