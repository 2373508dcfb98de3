package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/sim/check"
	"highwater/sim/kafkacli"
	"highwater/sim/line"
	"highwater/text/secret"
)

// Limits of a lesson file.
const (
	// BytesMax is how large a file may be.
	BytesMax = 1 << 18
	// BlocksMax is how many blocks it may have.
	BlocksMax = 500
	// LinesMax is how many lines a file may have after its first. A history has trace.LinesMax.
	LinesMax = BlocksMax - 1
)

// Error says where in a file something is wrong.
type Error struct {
	File string
	Line int
	Err  error
}

// Error prints file:line: message.
func (e *Error) Error() string { return fmt.Sprintf("%s:%d: %v", e.File, e.Line, e.Err) }

// Unwrap returns what was wrong.
func (e *Error) Unwrap() error { return e.Err }

// Block is a line with the texts and the output that belong to it.
type Block struct {
	// At is the number of the line in the file, from 1.
	At int
	// Text is the line as it stands, with its parameters; Verb its first word.
	Text, Verb string
	// Input are the lines between it and ----, Output those after it.
	Input, Output []string
	// Says are the texts: the one without conditions first.
	Says []CaseSay
	// Answers belong to a question.
	Answers []Answer

	// more counts the further lines of pasted properties, which are one block.
	more int
}

// CaseSay is a text for the case that parameters have certain values. In a question, what a case
// does not say is said as in the first one.
type CaseSay struct {
	When []Condition
	Say  Say
	// Because follows the answer of a question.
	Because Say
	// Right is which answer is right in this case, from 1; 0 for the one that is marked.
	Right int
	// Watch is shown during the transition to the stop.
	Watch Say
	// Why is the question that the stop raises; Because answers it.
	Why Say
	// Hints help with a task, and open one by one.
	Hints []Say
	// Note is drawn in the picture, with an arrow.
	Note Say
	// Replies respond to the answers of a question, in their order. The last ones may be missing.
	Replies []Say
	// Next labels the button that leaves a stop.
	Next Say
	// Cured replaces the caption of a stop once the learner has applied its cure.
	Cured Say
	// Line tells a stop in one short sentence.
	Line Say

	holds []string // the conditions of each answer, like Replies
}

// Condition is a parameter, a fact or an outcome that has a value, or any other one if Not. For an
// order, Name ends in its operator, as in "outage<=".
type Condition struct {
	Name, Value string
	Not         bool
}

// Parse reads a lesson file. Its error is an *Error that lists every problem found.
func Parse(name string, src []byte) (*Lesson, error) {
	if err := checkFileSize(name, src); err != nil {
		return nil, err
	}
	found := problems{file: name}
	lines := linesOf(string(src))
	blocks, ok := split(lines, &found)
	if !ok {
		return nil, found.err()
	}
	return build(&Lesson{Name: name, Blocks: blocks, secrets: secretRemarks(name, lines)}, &found)
}

func checkFileSize(name string, src []byte) error {
	if len(src) > BytesMax {
		return &Error{name, 1,
			fmt.Errorf("the file has at least %d bytes; the limit is %d", len(src), BytesMax)}
	}
	return nil
}

// build completes a lesson from its blocks.
func build(l *Lesson, found *problems) (*Lesson, error) {
	blocks := l.Blocks
	for i := range blocks {
		b := &blocks[i]
		found.add(b.At, b.texts())
		l.translations.fillIn(b)
		found.add(b.At, l.take(b, i))
	}
	if len(blocks) == 0 {
		found.add(1, fmt.Errorf("the file must start with: lesson id=NAME …"))
	}
	l.checkStops(found)
	l.checkRunningClock(found)
	l.checkRounds(found)
	l.rules = l.rulesChecksum()
	if err := l.refusal(found); err != nil {
		return nil, err
	}
	return l, nil
}

// lineAt reads the line at i, which goes on after \ at its end, and tells what follows it. An empty
// line and a comment have no text.
func lineAt(lines []string, i int) (Block, int) {
	b, text := Block{At: i + 1}, strings.TrimSpace(lines[i])
	i++
	if strings.HasPrefix(text, "#") {
		return b, i
	}
	for ; continues(text) && i < len(lines); i++ {
		text = strings.TrimSpace(text[:len(text)-1]) + " " + strings.TrimSpace(lines[i])
	}
	b.Text = text
	b.Verb, _, _ = strings.Cut(text, " ")
	return b, i
}

// continues reports whether a line ends with the continuation mark of sh, cmd.exe or PowerShell.
func continues(text string) bool {
	if strings.HasSuffix(text, `\`) {
		return true
	}
	lastWord := text[strings.LastIndexAny(text, " \t")+1:]
	return lastWord == "^" || lastWord == "`" ||
		strings.HasSuffix(text, "^") && kafkacli.Is(text)
}

func output(lines []string, i int) ([]string, int) {
	var out []string
	if i < len(lines) && lines[i] == "----" {
		for i++; i < len(lines); i++ {
			if lines[i] == "----" && i+1 < len(lines) && lines[i+1] == "----" {
				return out, i + 2
			}
			out = append(out, lines[i])
		}
		return out, i
	}
	for ; i < len(lines) && strings.TrimSpace(lines[i]) != ""; i++ {
		out = append(out, lines[i])
	}
	return out, i
}

// answer reads "- ru: … | en: …"; a star marks the right one.
func (b *Block) answer(text string) error {
	var ru, en string
	switch lang, rest, _ := strings.Cut(strings.TrimSpace(text[2:]), ":"); lang {
	case "ru":
		ru, en, _ = strings.Cut(rest, " | en:")
	case "en":
		en, ru, _ = strings.Cut(rest, " | ru:")
	default:
		return fmt.Errorf("%.40q: expected - ru: … | en: …, or one of the two", text)
	}
	if len(b.Answers) == answersMax {
		return fmt.Errorf("a question takes at most %d answers", answersMax)
	}
	b.Answers = append(b.Answers, Answer{Right: text[0] == '*',
		Say: Say{RU: strings.TrimSpace(ru), EN: strings.TrimSpace(en)}})
	return nil
}

// take puts what a block says about the lesson as a whole into it.
func (l *Lesson) take(b *Block, i int) error {
	if (i == 0) != (b.Verb == "lesson") {
		return fmt.Errorf("%q: lesson id=NAME must come first, and only once",
			secret.Quote(b.Verb))
	}
	text, err := l.fillExample(b)
	if err != nil {
		return err
	}
	if kafkacli.Is(text) {
		return l.takeTool(b, text)
	}
	ln, err := line.Parse(text)
	if err != nil {
		return err
	}
	v, _ := line.Find(ln.Verb)
	if v.Group == line.OnSession {
		return fmt.Errorf("%q is a player command, not valid in a lesson", ln.Verb)
	}
	if v.Group == line.OnWorld {
		_, err = ln.Command()
	}
	switch {
	case err != nil:
		return err
	case ln.Verb == "scene" && len(b.Says) == 0: // its claim is optional
		return nil
	case b.isEdit():
		return cmp.Or(l.checkEditsWhatIf(i, ln), l.checkEdit(b, ln))
	case ln.Verb == whatIfVerb:
		return l.takeWhatIf(i, ln)
	case ln.Verb == "goal":
		return l.checkGoal(i)
	case ln.Verb == "verdict":
		return l.takeVerdict(b, ln)
	case v.Group == line.OnStory && !isTiming(ln):
		return l.takeStory(b, ln)
	}
	if err = b.silent(); err == nil {
		err = l.known(b, ln)
	}
	return err
}

var errNoParam = errors.New("no such param is declared above")

// known checks the conditions of a block.
func (l *Lesson) known(b *Block, ln line.Line) error {
	for _, c := range b.Says {
		for _, w := range c.When {
			if ln.Verb == "param" && w.Name == ln.Value("name") {
				continue
			}
			if err := l.checkCondition(b, w); err != nil {
				return fmt.Errorf("when %s: %w", w.Name, err)
			}
		}
	}
	return nil
}

// silent demands that a line has conditions at most.
func (b *Block) silent() error {
	for _, s := range b.Says {
		if len(s.When) == 0 || s.Say != (Say{}) || s.Because != (Say{}) || s.Right > 0 {
			return fmt.Errorf("%q takes no text, unlike commands such as say, ask and lesson",
				b.Verb)
		}
	}
	return nil
}

func (l *Lesson) takeStory(b *Block, ln line.Line) error {
	if ln.Verb == "configs" && len(b.Says) == 0 {
		return nil
	}
	say, err := b.oneSay()
	if err == nil {
		err = l.known(b, ln)
	}
	if err != nil {
		return err
	}
	switch ln.Verb {
	case "lesson":
		l.ID, l.Part = ln.Value("id"), ln.Value("part")
		l.Screen, l.Title, l.Find = ln.Value("screen"), say, ln.Value("find")
		l.Study, l.Differs = ln.Value("study"), ln.Value("differs")
		l.declaresClock = ln.Value("clock") == "running"
		l.ClockRuns = l.declaresClock
		l.offersOnlyWritten = ln.Value(whatIfVerb) == "written"
		if l.ID == "" || l.Screen == "" {
			return fmt.Errorf("expected lesson id=NAME part=NAME screen=NAME")
		}
		if l.Find != "" && !slices.Contains(check.Names(), l.Find) {
			return fmt.Errorf("find=%s: expected one of %s", l.Find,
				strings.Join(check.Names(), ", "))
		}
	case "claim":
		l.Claim = say
	case "param":
		if l.param(ln.Value("name")) != nil {
			return fmt.Errorf("duplicate param %q", ln.Value("name"))
		}
		p := Param{Name: ln.Value("name"), Default: ln.Value("is"), Title: say}
		values, _ := ln.Get("values")
		p.Values = values.Vals
		_, p.Unlisted = ln.Get("unlisted")
		if p.Labels, err = b.labels(&p); err != nil {
			return err
		}
		err = cmp.Or(p.takeRange(ln), p.takeConfig(ln.Value("config")))
		if l.Params = append(l.Params, p); err != nil {
			return err
		}
	case "variant":
		if err := l.takeVariant(ln, say); err != nil {
			return err
		}
	case "section":
		if err := l.takeSection(ln, say); err != nil {
			return err
		}
	case "ask":
		return b.checkAsk()
	}
	if len(b.Answers) > 0 && ln.Verb != "ask" {
		return fmt.Errorf("only ask takes answers")
	}
	return nil
}

func (l *Lesson) takeVariant(ln line.Line, say Say) error {
	v := Variant{ID: ln.Value("name"), Title: say}
	if v.ID == "" && (len(l.Variants) > 0 || l.declaresClock && !l.IsMachine()) {
		return fmt.Errorf("variant needs a name: only the first one of a lesson can have none")
	}
	if _, known := l.Variant(v.ID); known && v.ID != "" {
		return fmt.Errorf("duplicate variant %q", v.ID)
	}
	flag, given := ln.Get("challenge")
	v.Challenge = given && flag.Word() // challenge=VALUE sets a param
	flag, given = ln.Get("unlisted")
	v.Unlisted = given && flag.Word()
	if v.Challenge && !l.declaresClock {
		return fmt.Errorf("a challenge needs clock=running on the lesson line")
	}
	for _, a := range ln.Extra() {
		if l.param(a.Key) == nil && a.Key != renameSetting {
			return fmt.Errorf("variant sets %q: no such param is declared above", a.Key)
		}
		if p := l.param(a.Key); p != nil {
			if err := p.checkNumber(a.Text()); err != nil {
				return err
			}
		}
		v.Set = append(v.Set, Setting{a.Key, a.Text()})
	}
	l.Variants = append(l.Variants, v)
	return nil
}

// labels are what a param's block says when the parameter has one of its values.
func (b *Block) labels(p *Param) ([]Say, error) {
	out := make([]Say, len(p.Values))
	for _, c := range b.Says[1:] {
		i := -1
		if len(c.When) == 1 && c.When[0].Name == p.Name && !c.When[0].Not {
			i = slices.Index(p.Values, c.When[0].Value)
		}
		if i < 0 {
			return nil, fmt.Errorf("a param value label needs when %s=%s", p.Name,
				strings.Join(p.Values, "|"))
		}
		out[i] = c.Say
	}
	return out, nil
}

// oneSay is the text of a block that must have one.
func (b *Block) oneSay() (Say, error) {
	if len(b.Says) == 0 {
		return Say{}, fmt.Errorf("%q needs a ru: or en: text", b.Verb)
	}
	if len(b.Says[0].When) > 0 {
		return Say{}, fmt.Errorf("the first text is the default and cannot have a when condition")
	}
	for i, s := range b.Says {
		asIs := i > 0 && s.Say == Say{} &&
			(s.Because != Say{} || s.Watch != Say{} || s.Note != Say{} || s.Right > 0 ||
				s.Cured != Say{} || s.Next != Say{} || s.Line != Say{} ||
				len(s.Hints)+len(s.Replies)+len(s.holds) > 0)
		if !asIs && s.Say == (Say{}) {
			return Say{}, fmt.Errorf("%q needs a ru: or en: text", b.Verb)
		}
	}
	return b.Says[0].Say, nil
}

func (b *Block) checkAsk() error {
	right := 0
	for _, a := range b.Answers {
		if a.Right {
			right++
		}
		if a.Say == (Say{}) {
			return fmt.Errorf("an answer has no text")
		}
	}
	if len(b.Answers) < 2 || right != 1 {
		return fmt.Errorf("a question needs two answers or more, one of them marked with *")
	}
	for _, s := range b.Says {
		if s.Right < 0 || s.Right > len(b.Answers) || s.Right > 0 && len(s.When) == 0 {
			return fmt.Errorf("right: %d: expected the number of an answer, 1 to %d, after a when",
				s.Right, len(b.Answers))
		}
	}
	return nil
}
