package box

import (
	"regexp"
	"strings"

	"highwater/ops/logscan"
)

const (
	// sentenceWordsMin is how many ordinary words a sentence has. With so few it may be a label,
	// which is no reason to suggest causes.
	sentenceWordsMin = 2
	// sentencesMax bounds the work on a long text. Only a complaint's first words count anyway.
	sentencesMax = 12
)

var (
	fencedBlock = regexp.MustCompile("(?ms)^[ \t]*```.*?^[ \t]*```")
	// notWritten matches the lines that no reader has written as prose: comments, code, commands,
	// the rows of tables, and what Kafka's tools print.
	notWritten = regexp.MustCompile(`^\s*([#!|<{\[$@]|//|/?\*[ *]|at \S+\(|\S*kafka-[\w.-]+ +-|` +
		`(Topic|Partition|Configs|Error|Warning):|(Processed a total|Created topic|Completed|` +
		`(Dynamic|All|Default) configs|Consumer group '|Metadata for|import|from \S+ import)\b|` +
		`- [\w.-]+[=:]|[a-z][\w.-]*: |(partition|broker) \d+,? )|[;{(\\]\s*$`)
	// property matches a line that begins with a value. It is prose only if it doubts something.
	property = regexp.MustCompile(`^\s*[\w.>"'-]+ ?=`)
	// tag matches what a tracker puts before a title, such as [Bug].
	tag = regexp.MustCompile(`^\s*\[[\w/ -]+\]:?`)
	// logStart matches a timestamp or a level, after which a line is a log's.
	logStart = regexp.MustCompile(`\d\d:\d\d:\d\d|\b(TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL)\b`)
	// statedValue matches a name with its value, which is read as a config.
	statedValue = regexp.MustCompile(`[\w.-]+ ?= ?\S+|` +
		`(?i)(\w+[._][\w.]*\w|replication factor|фактор\pL* репликации)\W? (\pL+ ){0,3}\W?\d+`)
	// doubt matches a word by which a sentence does more than state a value.
	doubt = regexp.MustCompile(`(?i)\?|n['’]t\b|(^|\PL)(but|yet|still|however|although|not|no|` +
		`nothing|never|но|однако|хотя|не|нет)(\PL|$)`)
	columns = regexp.MustCompile(`\S(  +|\t)\S.*\S(  +|\t)\S.*\S(  +|\t)\S`)
	// sentencePiece matches up to the end of a sentence, or to a colon before what it quotes.
	sentencePiece = regexp.MustCompile(`.*?([.?!:]+( |$)|$)`)
	ordinaryWord  = regexp.MustCompile(`^[("«“]?\pL[\p{Ll}'’-]*[)"»”]?[.,;:?!]*$`)
	// messagePrefix matches the few words that a program puts before an error.
	messagePrefix = regexp.MustCompile(`^(\S+ ){0,4}\S+: ?$`)
	// wondering matches a question about what can happen, which the guarantees answer.
	wondering = regexp.MustCompile(`(?i)^((is|are|will|would|should) (\S+ )*?` +
		`(safe|enough|ok|okay|fine|correct|right|guaranteed?)\b|will |would |what (happens|if) |` +
		`что будет|(\S+ ){0,4}(безопас|достаточн|над[её]жн|хватит|будет ли|будут ли)).*\?$`)
	// measuring matches a question about a time or an amount, which is computed.
	measuring = regexp.MustCompile(`(?i)^((for )?how (long|soon|much|many|big|large)|` +
		`when (will|do|does|is|are)|(через )?сколько|как (долго|быстро|скоро)|когда) [^,]*\?$`)
	// lead matches a sentence that only introduces what follows it.
	lead = regexp.MustCompile(`(?i)^(here|this is|these are|below|вот|ниже)\PL|` +
		`(\b(is|are|with|use|set|have|follows?|this|config\w*|settings|properties)|конфиг\pL*|` +
		`настройки|так|такие):$`)
)

// ownWords are the reader's sentences, without the values that they state.
type ownWords struct {
	sentences []string
	// prose also has the questions that are no complaint themselves, but name its subject.
	prose []string
	// complain is false if the sentences only state values.
	complain bool
}

// wordsOf returns the reader's own words, without configs, code and log messages.
func wordsOf(text string) (words ownWords) {
	tried := 0
	for line := range strings.SplitSeq(fencedBlock.ReplaceAllString(text, ""), "\n") {
		if at := logStart.FindStringIndex(line); at != nil {
			line = line[:at[0]]
		}
		line = tag.ReplaceAllString(line, "")
		if !isProse(line) {
			continue
		}
		tried++
		if tried > sentencesMax {
			break
		}
		for _, piece := range ownPieces(line) {
			words.add(piece)
		}
	}
	return words
}

func isProse(line string) bool {
	if !isSentence(line) || notWritten.MatchString(line) || columns.MatchString(line) {
		return false
	}
	isSetting := property.MatchString(line) && !doubt.MatchString(line)
	return !isSetting
}

func (w *ownWords) add(piece string) {
	sentence := strings.TrimSpace(statedValue.ReplaceAllString(piece, ""))
	isComputed := wondering.MatchString(sentence) || measuring.MatchString(sentence)
	if !isSentence(sentence) || lead.MatchString(sentence) {
		return
	}
	w.prose = append(w.prose, sentence)
	if !isComputed {
		w.sentences = append(w.sentences, sentence)
		isLabel := ordinaryWords(sentence) == sentenceWordsMin
		w.complain = w.complain || doubt.MatchString(piece) ||
			!isLabel && !statedValue.MatchString(piece)
	}
}

// ownPieces are the sentences of a line, up to the first that begins a known log message.
func ownPieces(line string) []string {
	pieces := sentencePiece.FindAllString(line, sentencesMax)
	for i, piece := range pieces {
		rest := strings.Join(pieces[i+1:], "")
		isPrefix := messagePrefix.MatchString(piece)
		if isMessage(piece) || isMessage(piece+rest) && (isPrefix || !isMessage(rest)) {
			return pieces[:i]
		}
	}
	return pieces
}

func isSentence(text string) bool {
	count := ordinaryWords(text)
	return count >= sentenceWordsMin && 2*count >= len(strings.Fields(text))
}

func ordinaryWords(text string) (count int) {
	for word := range strings.FieldsSeq(text) {
		if ordinaryWord.MatchString(word) {
			count++
		}
	}
	return count
}

// isMessage also holds for a text that the scanner refuses, which is no sentence either.
func isMessage(text string) bool {
	report, err := logscan.ScanText(text)
	return err != nil || len(report.Findings) > 0
}
