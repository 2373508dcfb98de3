package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"runtime"

	"highwater/publish/site"
)

const versionHelp = `
Prints the release name, the Go version and the platform.

  -notices         print the third-party licence notices instead

Exit status: 0 success, 2 unexpected arguments, or a build without notices.`

// releaseName is set by cmd/release.
var releaseName = "dev"

func runVersion(args []string, out io.Writer) (int, error) {
	f := newFlags("version")
	notices := f.Bool("notices", false, "third-party licence notices")
	rest, err := parseMixed(f, args)
	switch {
	case errors.Is(err, flag.ErrHelp):
		fmt.Fprintln(out, "usage: highwater version [flags]"+versionHelp)
		return exitOK, nil
	case err != nil:
		return exitUsage, err
	case len(rest) > 0:
		return exitUsage, fmt.Errorf("version takes no arguments, got %q", rest[0])
	case *notices && webBundle == nil:
		return exitUsage, errors.New("this build has no notices; " + installAdvice)
	case *notices:
		text, err := site.Notices(webBundle)
		if err == nil {
			_, err = out.Write(text)
		}
		return exitOK, err
	}
	fmt.Fprintf(out, "highwater %s (%s, %s/%s)\n", releaseName, runtime.Version(), runtime.GOOS,
		runtime.GOARCH)
	if webBundle == nil {
		fmt.Fprintln(out, "Built without the web modules: serve and site work only inside a clone.")
	}
	return exitOK, nil
}
