package form

import "strings"

// Form is what the reader can type now. Its texts are plain, except those of Answers.
type Form struct {
	Title  string  `json:"title"`
	Fields []Field `json:"fields"`
	// Problem says why the latest value was refused.
	Problem string `json:"problem"`
	// Question asks what an ambiguous value means. It may be nil.
	Question *Question `json:"question,omitempty"`
	// Topic is set if the form is the reader's topic, which also takes pasted configs. With Drill,
	// those are MirrorMaker's.
	Topic bool `json:"topic"`
	Drill bool `json:"drill,omitempty"`
	// Producer is set if the fields are the configs of a simulated producer.
	Producer bool `json:"producer,omitempty"`
	// Answers has in words what the picture draws, and what it assumes.
	Answers []Section `json:"answers,omitempty"`
	// Answer takes the place of the picture. It may be nil.
	Answer *Answer `json:"answer,omitempty"`
}

// Field is one value.
type Field struct {
	Name  string `json:"name"`
	Label string `json:"label"`
	Value string `json:"value"`
	Hint  string `json:"hint"` // the values that it takes
	// Verb sets it, as VERB NAME=(TEXT).
	Verb string `json:"verb"`
	// Choices are all its values, if it has only a few.
	Choices  []string `json:"choices,omitempty"`
	Advanced bool     `json:"advanced"`
	// Source and its words are set in an Answer.
	Source      Source `json:"source,omitempty"`
	SourceLabel string `json:"sourceLabel,omitempty"`
}

// Question offers the meanings of a value.
type Question struct {
	Text    string   `json:"text"`
	Options []Option `json:"options"`
	// Field takes the Label of an option as its value.
	Field string `json:"field"`
}

// Option is one meaning, and the command that chooses it.
type Option struct {
	Label string `json:"label"`
	Line  string `json:"line"`
}

// Section is a heading and its paragraphs.
type Section struct {
	Title string   `json:"title"`
	Lines []string `json:"lines"`
}

// Command sets the field to a text.
func (f Field) Command(text string) string { return f.Verb + " " + argument(f.Name, text) }

// argument has plain spaces only, as a command needs them.
func argument(name, text string) string {
	return name + "=(" + strings.Join(strings.Fields(text), " ") + ")"
}

// Blame shows the error of a command, if that tried to set one of the fields.
func (f *Form) Blame(command, problem string) {
	for _, field := range f.Fields {
		if problem != "" && strings.HasPrefix(command, field.Verb+" "+field.Name+"=") {
			f.Problem = problem
		}
	}
}

// Text is the answers as one text, for a reader who does not see the picture.
func (f *Form) Text() string {
	texts := []string{f.Problem}
	for _, section := range f.Answers {
		texts = append(texts, section.Lines...)
	}
	return strings.TrimSpace(strings.Join(texts, " "))
}
