package main

import (
	"bufio"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"highwater/assets"
	"highwater/core/pasted"
	"highwater/viz/i18n"
)

const explainHelp = `
Explains a message from a Kafka broker or client log: its meaning, possible causes, the command
to run next, a related lesson and a simulation that reproduces it. For a whole log, counts the
messages by kind and explains the most severe. Reads an argument, a plain or gzipped file, or
standard input.

  -lang L          language, ru or en (default en)
  -scene           print only the simulation commands, for highwater run
  -json            print JSON; see docs/json.md

Exit status: 0 a message was recognised, 1 none was, 2 invalid flags or paths.`

// explaining is one run of `highwater explain`.
type explaining struct {
	lang        i18n.Lang
	texts       *i18n.Texts
	scene, json bool
	lines       int
	kinds       []*counted
}

// counted is how often a kind of message came, and the first line of it.
type counted struct {
	pasted.Found
	count, line int
	text        string
}

// runExplain is `highwater explain`.
func runExplain(args []string, out io.Writer) (int, error) {
	e := &explaining{}
	f := newFlags("explain")
	lang := f.String("lang", "en", "")
	f.BoolVar(&e.scene, "scene", false, "")
	f.BoolVar(&e.json, "json", false, "")
	rest, err := parseMixed(f, args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(out, "usage: highwater explain [LINE|FILE|-] [flags]"+explainHelp)
		return exitOK, nil
	}
	if err != nil {
		return exitUsage, err
	}
	if e.lang = i18n.Lang(*lang); !slices.Contains(i18n.Langs(), e.lang) {
		return exitUsage, fmt.Errorf("-lang %s: expected ru or en", *lang)
	}
	if e.texts, err = i18n.Parse(assets.Explained); err != nil {
		return exitUsage, err
	}
	in, err := openLines(rest)
	if err != nil {
		return exitUsage, err
	}
	defer in.Close()
	if err := e.read(in); err != nil {
		return exitUsage, err
	}
	return e.answer(out)
}

// openLines gives what is to be explained: the standard input, a file, or the words themselves.
func openLines(words []string) (io.ReadCloser, error) {
	text := strings.Join(words, " ")
	if text == "" && isTerminal(os.Stdin) {
		return nil, errors.New("specify a log line or a file, or use `explain -` to read " +
			"standard input")
	}
	if text == "" || text == "-" {
		return io.NopCloser(os.Stdin), nil
	}
	info, err := os.Stat(text)
	if err != nil && len(words) == 1 && !strings.Contains(text, " ") &&
		(strings.Contains(text, "/") || strings.HasSuffix(text, ".log")) {
		return nil, plain(err) // no message is one word like this: a name was mistyped
	}
	if err == nil {
		if !info.Mode().IsRegular() {
			return nil, fmt.Errorf("%s is not a file: expected a broker or client log", text)
		}
		f, err := os.Open(text)
		return f, plain(err)
	}
	return io.NopCloser(strings.NewReader(text)), nil
}

// lineMost is how much of a line is looked at; a message with its numbers stands at the beginning.
const lineMost = 64 << 10

// read counts the kinds of all lines.
func (e *explaining) read(in io.Reader) error {
	text, err := readable(in)
	if err != nil {
		return plain(err)
	}
	r, known := bufio.NewReaderSize(text, lineMost), pasted.NewReader()
	for {
		line, err := r.ReadSlice('\n')
		if len(line) > 0 {
			e.lines++
			e.count(known, strings.TrimRight(string(line), "\r\n"))
		}
		for errors.Is(err, bufio.ErrBufferFull) {
			_, err = r.ReadSlice('\n')
		}
		if err == io.EOF {
			break
		}
		if err != nil {
			return plain(err)
		}
	}
	slices.SortStableFunc(e.kinds, func(a, b *counted) int {
		if a.Weight != b.Weight {
			return int(b.Weight) - int(a.Weight)
		}
		return b.count - a.count
	})
	return nil
}

func (e *explaining) count(known *pasted.Reader, line string) {
	f, ok := known.Find(line)
	if !ok {
		return
	}
	for _, c := range e.kinds {
		if c.Kind == f.Kind {
			c.count++
			return
		}
	}
	e.kinds = append(e.kinds, &counted{Found: f, count: 1, line: e.lines, text: line})
}

func (e *explaining) say(key string, args ...any) string {
	return e.texts.Say(e.lang, "explain."+key, args...)
}

// answer prints what was found.
func (e *explaining) answer(out io.Writer) (int, error) {
	switch {
	case e.json:
		if err := printJSON(out, e.object()); err != nil {
			return exitUsage, err
		}
	case e.lines == 0:
		return exitFailed, errors.New(e.say("nothing"))
	case len(e.kinds) == 0:
		return exitFailed, errors.New(e.say("unknown", "n", e.lines, "known", len(pasted.Kinds())))
	case e.scene:
		s := sceneOf(&e.kinds[0].Found)
		if s == nil {
			return exitFailed, errors.New(e.say("no-scene"))
		}
		fmt.Fprintln(out, s.lines)
	default:
		e.print(out)
	}
	if len(e.kinds) == 0 {
		return exitFailed, nil
	}
	return exitOK, nil
}
