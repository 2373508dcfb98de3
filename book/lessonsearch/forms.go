package lessonsearch

import (
	"regexp"
	"strings"
)

// Form is a kind of the box's forms, and a pattern for the lower-case queries that ask for it. The
// page's script reads the pattern too. The form's title is the text box.form.KIND.
type Form struct{ Kind, Pattern string }

const (
	ownWords   = `^((try|check) )?(your|my)( own)? |^(проверить )?(ваш|мой|свой) `
	toolWords  = `calculat|forecast|sizing|estimate|калькулятор|прогноз|рассчитать|расч[её]т`
	configWord = `( configs?| settings)?\??$`
)

// Forms are tried in order.
var Forms = []Form{
	{Kind: "producer", Pattern: formPattern(`producer|продюсер`)},
	{Kind: "mirror", Pattern: formPattern(`mirror ?maker ?2?|mm2`)},
	{Kind: "topic", Pattern: formPattern(`topic|retention|disk|storage|setup|топик|диск|хранени`) +
		`|^(kafka )?(calculator|forecast|калькулятор|прогноз)$`},
}

func formPattern(subject string) string {
	subject = "(" + subject + ")"
	tool := "(" + toolWords + ")"
	return strings.Join([]string{"(" + ownWords + ")" + subject + configWord,
		subject + " (size |space |config )?(calculator|forecast|sizing|estimate)",
		"(^| to | i |как )" + tool + ".*" + subject}, "|")
}

// FormFor returns the kind of form that a query asks for, or "".
func FormFor(query string) string {
	query = strings.ToLower(strings.TrimSpace(query))
	for _, f := range Forms {
		if regexp.MustCompile(f.Pattern).MatchString(query) {
			return f.Kind
		}
	}
	return ""
}
