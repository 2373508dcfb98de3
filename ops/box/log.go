package box

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"highwater/assets"
	"highwater/book/link"
	"highwater/ops/inspect"
	"highwater/ops/logscan"
	"highwater/ops/pasted"
	"highwater/ops/symptom"
	"highwater/text/amount"
	"highwater/text/i18n"
	"highwater/text/secret"
	"highwater/viz/form"
)

// otherFindingsMax is how many more kinds of messages an answer explains.
const otherFindingsMax = 5

// groupsTool is what the catalogue says to run after a message about a consumer.
const groupsTool = "kafka-consumer-groups.sh"

var (
	// notLogged matches the comments, source code and settings that only name an error or a level.
	notLogged = regexp.MustCompile(`(?m)^[ \t]*(#|//|import |except |rescue ).*|` +
		`^[ \t]*(from [\w.]+ import (\([\w\s,]*\)|.*)|class \w+( extends |\(| < ).*)|` +
		`^[ \t]*((const|let|var) [\w{}, ]+=|(if|elif|\} else if) .*[:{]\r?$|case .*(:\r?$|=>)).*|` +
		`\b(catch ?\([^)]*|(instanceof|throw new) [\w.]+|\w+Exception\.class)|\) throws [\w., ]+|` +
		`^[ \t"'-]*(\w*(LOG4J|LOG_?LEVEL)\w*|(log4j|logging)\.[\w.]+) ?[=:].*`)
	sentenceEnd = regexp.MustCompile("\\. [\\p{Lu}`]")

	explanations = sync.OnceValue(func() *i18n.Texts {
		parsed, err := i18n.Parse(assets.Explained)
		if err != nil {
			panic(err) // they ship with the program, and its tests parse them
		}
		return parsed
	})
)

// logReading is the messages of a text, or the one that a link summarises.
type logReading struct {
	logscan.Report
	linked bool
}

func readLog(text string) (*logReading, error) {
	report, err := logscan.ScanText(notLogged.ReplaceAllString(text, ""))
	return &logReading{Report: report}, err
}

// linkedLog is nil for a summary that is not valid.
func linkedLog(summary string) *logReading {
	f, ok := logscan.ParseSummary(summary)
	if !ok {
		return nil
	}
	return &logReading{Report: logscan.Report{Findings: []*logscan.Finding{f}}, linked: true}
}

// Message is the answer to a text that has a known log message, for a search that follows the
// typing. It is the zero View for any other text.
func Message(text string, lang amount.Lang) View {
	log, err := readLog(text)
	if err != nil || len(log.Findings) == 0 {
		return View{}
	}
	return (&Box{kind: Log, log: log}).View(lang)
}

func (l *logReading) lead() *logscan.Finding { return l.Findings[0] }

func (l *logReading) isTrouble() bool { return l.lead().Weight != pasted.Usual }

func (l *logReading) answer(lang amount.Lang) *form.Answer {
	say, f := sayIn(lang), l.lead()
	words, notes := logscan.Noted(explanations(), lang, f)
	a := &form.Answer{Title: say("box.log.title", "weight", words("weight-"+f.Weight.String())),
		Scene: sceneOf(f.Kind, lang), Conditions: facts(f, words)}
	a.Headline, a.Explanation = headline(words.Meaning(f))
	add := func(title string, lines ...string) {
		a.Parts = append(a.Parts, form.Part{Title: words(title), Lines: lines})
	}
	for _, related := range f.Related {
		add("related", words.OfKind(related, f))
	}
	if f.RootCause != "" {
		add("root-cause", code(secret.Quote(f.RootCause)))
	}
	var causes []string
	for _, cause := range f.LikelyCauses() {
		causes = append(causes, words("cause-"+cause))
	}
	add("causes", causes...)
	if remedy := words.Remedy(f); remedy != "" {
		add("remedy", remedy)
	}
	last := &a.Parts[len(a.Parts)-1]
	last.Procedures, last.Links, a.Basis = notes.Procedures(), notes.Links(), notes.Basis()
	unfilled := pasted.Found{Kind: f.Kind} // pasted text must not become a part of a command
	add("look", code(unfilled.Fill(f.LookFor(f.LikelyCauses()[0]))))
	others := l.otherParts(lang)
	a.Parts = append(a.Parts, others...)
	if left := len(l.Findings) - 1 - len(others); left > 0 {
		a.Warnings = append(a.Warnings, say("box.log.more", "n", left))
	}
	if !l.isTrouble() && strings.HasPrefix(f.Look, groupsTool) { // the trouble is not in this log
		a.Symptoms = symptom.Of(form.Setup{Values: symptom.Consumer}, lang)
	}
	if l.linked {
		a.Warnings = append(a.Warnings, say("box.log.linked"))
	}
	return a
}

// otherParts explain the next most severe messages, with each remedy once.
func (l *logReading) otherParts(lang amount.Lang) (parts []form.Part) {
	others := l.Findings[1:min(len(l.Findings), 1+otherFindingsMax)]
	if worst := l.WorstError(); worst != nil && worst != l.lead() &&
		!slices.Contains(others, worst) {
		others = append(slices.Clip(others), worst)
	}
	remedyOf := func(f *logscan.Finding) string {
		words, _ := logscan.Noted(explanations(), lang, f)
		return words.Remedy(f)
	}
	advised := map[string]bool{"": true, remedyOf(l.lead()): true}
	for _, other := range others {
		words, notes := logscan.Noted(explanations(), lang, other)
		part := form.Part{Title: sayIn(lang)("box.log.other", "line", other.Line),
			Value: words("weight-" + other.Weight.String()),
			Lines: []string{words.Meaning(other)}, Scene: sceneOf(other.Kind, lang)}
		if remedy := remedyOf(other); !advised[remedy] {
			advised[remedy] = true
			part.Lines = append(part.Lines, words.Remedy(other))
		}
		notes.Annotate(&part)
		parts = append(parts, part)
	}
	return parts
}

// facts are what failed, and the values in the message.
func facts(f *logscan.Finding, words logscan.Words) string {
	var list []string
	if f.Operation != "" {
		list = append(list, words("operation")+": "+words("operation-"+f.Operation))
	}
	for _, n := range f.Numbers {
		list = append(list, words("value-"+n.Name)+" "+code(n.Value))
	}
	return strings.Join(list, " · ")
}

func sceneOf(k *pasted.Kind, lang amount.Lang) *form.Scene {
	if k.Lesson == "" {
		return nil
	}
	scene := link.To(k.Lesson).WithOptional("variant", k.Variant).With("at", k.Stop)
	return form.Example(scene.String(), lang)
}

func code(text string) string {
	return "`" + strings.ReplaceAll(inspect.Visible(text), "`", "'") + "`"
}

// headline is the first sentence of a text or, if that is long, its part up to a colon.
func headline(text string) (first, rest string) {
	const long, least = 100, 25 // letters
	first, rest = firstSentence(text)
	clause, _, found := strings.Cut(first, ": ")
	if found && utf8.RuneCountInString(first) > long && utf8.RuneCountInString(clause) > least &&
		strings.Count(clause, "`")%2 == 0 {
		return clause + ":", text[len(clause+": "):]
	}
	return first, rest
}

func firstSentence(text string) (first, rest string) {
	for _, at := range sentenceEnd.FindAllStringIndex(text, -1) {
		first = text[:at[0]+1]
		if strings.Count(first, "`")%2 == 0 {
			return first, text[len(first)+1:]
		}
	}
	return text, ""
}
