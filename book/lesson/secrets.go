package lesson

import (
	"strings"

	"highwater/sim/proofread"
	"highwater/text/secret"
)

// secretRemarks tells the author of each line that has lost a secret. The mark in the text is all
// that it needs, so a text that was cleaned on an earlier day is explained too.
func secretRemarks(name string, lines []string) (remarks []*Error) {
	for i, text := range lines {
		if strings.Contains(text, secret.Hidden) {
			remarks = append(remarks, &Error{File: name, Line: i + 1,
				Err: &proofread.Remark{Text: proofread.SecretRemoved}})
		}
	}
	return remarks
}
