package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"

	"highwater/assets"
	"highwater/ops/logscan"
	"highwater/ops/pasted"
	"highwater/text/i18n"
)

const explainHelp = `
Explains a message from a Kafka broker or client log: its meaning, possible causes, the command
to run next, a related lesson and a simulation that reproduces it. For a whole log, counts the
messages by kind, lists the errors that it does not recognise and explains the most severe of
the rest. Takes a line, an error name or code, standard input, or any number of files and
directories: text or JSON, compressed or archived. Given the name of a procedure, such as
rebuild-replica, explains that repair and its risks; see docs/on-call.md.

  -lang L          language, ru or en (default en)
  -scene           print only the simulation commands, for highwater run
  -json            print JSON; see docs/reference/cli.md

Exit status: 0 a message was recognised, 1 none was, 2 invalid flags or paths.`

// explaining is one run of `highwater explain`.
type explaining struct {
	lang        i18n.Lang
	texts       *i18n.Texts
	scene, json bool
	report      logscan.Report
}

// runExplain is `highwater explain`.
func runExplain(args []string, out io.Writer) (int, error) {
	e := &explaining{}
	f := newFlags("explain")
	lang := f.String("lang", "en", "")
	f.BoolVar(&e.scene, "scene", false, "")
	f.BoolVar(&e.json, "json", false, "")
	if i := slices.Index(args, "-1"); i >= 0 && !slices.Contains(args, "--") {
		args = slices.Insert(slices.Clone(args), i, "--") // an error code, not a flag
	}
	rest, err := parseMixed(f, args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(out, "usage: highwater explain [LINE|FILE...|-] [flags]"+explainHelp)
		return exitOK, nil
	}
	if err != nil {
		return exitUsage, err
	}
	if e.lang = i18n.Lang(*lang); !slices.Contains(i18n.Langs(), e.lang) {
		return exitUsage, fmt.Errorf("-lang %s: expected ru or en", *lang)
	}
	if p := namedProcedure(rest); p != nil && !e.scene {
		return e.answerProcedure(out, p)
	}
	if e.texts, err = i18n.Parse(assets.Explained); err != nil {
		return exitUsage, err
	}
	if e.report, err = scanLogs(rest); err != nil {
		return exitUsage, err
	}
	return e.answer(out)
}

func (e *explaining) say(key string, args ...any) string {
	return e.texts.Say(e.lang, "explain."+key, args...)
}

// answer prints what was found.
func (e *explaining) answer(out io.Writer) (int, error) {
	if !e.json && !e.scene {
		e.printUnread(out)
	}
	switch {
	case e.json:
		if err := printJSON(out, e.object()); err != nil {
			return exitUsage, err
		}
	case e.report.TextLines == 0:
		return exitFailed, errors.New(e.say("nothing"))
	case len(e.report.Findings) == 0:
		return exitFailed, errors.New(e.say("unknown", "n", e.report.TextLines,
			"known", len(pasted.Kinds())))
	case e.scene:
		s := sceneOf(&e.report.Findings[0].Found)
		if s == nil {
			return exitFailed, errors.New(e.say("no-scene"))
		}
		fmt.Fprintln(out, s.lines)
	default:
		e.print(out)
	}
	if len(e.report.Findings) == 0 {
		return exitFailed, nil
	}
	return exitOK, nil
}
