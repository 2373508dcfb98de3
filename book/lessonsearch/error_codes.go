package lessonsearch

import (
	_ "embed" // for the error codes
	"strings"

	"highwater/core/errcode"
)

// errorCodes lists the codes in the trace that leads to each stop. A test generates it, because
// playing every lesson takes too long for a search.
//
//go:embed error_codes.txt
var errorCodes string

func codesKey(p Place) string { return p.Key() + ":" }

// errorCodesAt returns the codes of a stop, separated by spaces.
func errorCodesAt(p Place) string {
	_, rest, _ := strings.Cut(errorCodes, "\n"+codesKey(p))
	codes, _, _ := strings.Cut(rest, "\n")
	return codes
}

// errorSynonyms are lines of a vocabulary, which equate each code with its exception.
func errorSynonyms() string {
	var lines strings.Builder
	for _, code := range errcode.All() {
		lines.WriteString("same: " + code.String() + " " + code.Exception() + "\n")
	}
	return lines.String()
}
