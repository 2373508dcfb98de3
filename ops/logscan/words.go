package logscan

import (
	"cmp"
	"regexp"
	"strings"

	"highwater/ops/advice"
	"highwater/ops/inspect"
	"highwater/ops/pasted"
	"highwater/sim/settings"
	"highwater/text/amount"
	"highwater/text/i18n"
	"highwater/text/secret"
)

// Words fills in the text explain.KEY of assets/explain.txt.
type Words func(key string, args ...any) string

// Noted returns the words of a finding, and the notes that collect what they refer to.
func Noted(texts *i18n.Texts, lang amount.Lang, f *Finding) (Words, *advice.Notes) {
	notes := &advice.Notes{Lang: lang, Simulated: f.Scene != ""}
	return func(key string, args ...any) string {
		return notes.Say(texts, "explain."+key, args...)
	}, notes
}

// isrList matches an ISR that is printed as a collection of broker IDs.
var isrList = regexp.MustCompile(`current ISR (\w*[(\[]\d[\d, ]{0,100}[)\]])`)

// groupsPartition matches the partition that a coordinator names in the prefix of its lines, or
// after a group's generation, whatever has happened to the group.
var groupsPartition = regexp.MustCompile(`generation \d+ [\w ]*\(__consumer_offsets-\d+\)|` +
	`Coordinator id=\d+ topic=\w+ partition=\d+\]`)

// recovery matches the part of a text, in double brackets, that says how a client recovers.
var recovery = regexp.MustCompile(` ?\[\[(.*?)\]\]`)

// How Java and sarama name a setting that they reject.
var (
	invalidValue = regexp.MustCompile(
		`Invalid value (.{0,200}?) for configuration ([\w.-]+): (.{1,200}?)\.?` +
			`(\s+at [\w$]+\.|\s+\([\w.$]+\)$|$)`)
	invalidField = regexp.MustCompile(`kafka: invalid configuration \((.{1,200})\)`)
)

// OfKind is the text of a kind in a finding. It promises no recovery if the client gave up.
func (say Words) OfKind(k *pasted.Kind, f *Finding) string {
	text := say("kind-" + k.Key)
	if k.Wording != "" {
		text = say("wording-" + k.Wording)
	}
	if f.gaveUp {
		return recovery.ReplaceAllString(text, "")
	}
	return recovery.ReplaceAllString(text, " $1")
}

// rejectedSetting says which setting a line rejects and why, or returns "".
func (say Words) rejectedSetting(line string) string {
	line = inspect.Visible(line)
	if m := invalidField.FindStringSubmatch(line); m != nil {
		return say("field-rejected", "rule", secret.Quote(m[1]))
	}
	m := invalidValue.FindStringSubmatch(line)
	switch {
	case m == nil:
		return ""
	case strings.TrimSpace(m[1]) == "":
		return say("setting-empty", "name", m[2], "rule", secret.Quote(m[3]))
	case !settings.IsPublic(m[2]):
		m[1] = "…"
	}
	return say("setting-rejected", "name", m[2], "given", secret.Quote(m[1]),
		"rule", secret.Quote(m[3]))
}

// Meaning says what a message means, and what its details add to that.
func (say Words) Meaning(f *Finding) string {
	text := say.OfKind(f.Kind, f)
	if f.Key == "setting-invalid" {
		text = cmp.Or(say.rejectedSetting(f.Text), text)
	}
	if m := isrList.FindStringSubmatch(f.Text); m != nil {
		text += " " + say("isr-list", "list", m[1], "n", strings.Count(m[1], ",")+1)
	}
	if f.Weight == pasted.Usual {
		return text
	}
	switch {
	case f.Key != "consumer-crashed" && strings.Contains(f.Heading, "[Consumer] Crash: "):
		text += " " + say("kind-consumer-crashed")
	case f.Kind.Weight == pasted.Passing && f.gaveUp:
		text += " " + say("gave-up")
	}
	// A text that names the topic already says what its failure stops.
	line := groupsPartition.ReplaceAllString(f.Text+f.RootCause, "")
	about := func(topic string) bool {
		return strings.Contains(line, topic) && !strings.Contains(text, topic)
	}
	switch {
	case about("__consumer_offsets"):
		text += " " + say("stops-groups")
	case about("__transaction_state"):
		text += " " + say("stops-transactions")
	case about("__share_group_state"):
		text += " " + say("stops-share-groups")
	case about(metadataTopic):
		text += " " + say("not-a-topic")
	case about("__remote_log_metadata"):
		text += " " + say("stops-tiering")
	}
	return text
}

// Remedy says what to do and at what price, or is "" for a routine message.
func (say Words) Remedy(f *Finding) string {
	cause := f.LikelyCauses()[0]
	if cause == "disk-full" && len(f.proven) == 0 {
		cause = "" // only the first guess at a file error, which keeps the general advice
	}
	var texts []string
	for _, key := range f.RemediesFor(cause) {
		texts = append(texts, say("remedy-"+key))
	}
	return strings.Join(texts, " ")
}
