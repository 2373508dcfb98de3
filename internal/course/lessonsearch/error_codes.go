package lessonsearch

import (
	_ "embed" // for the error codes
	"strings"
)

// errorCodes lists the codes in the trace that leads to each stop. A test generates it, because
// playing every lesson takes too long for a search.
//
//go:embed error_codes.txt
var errorCodes string

func codesKey(p Place) string { return p.Lesson + "/" + p.Variant + "/" + p.Stop + ":" }

// errorCodesAt returns the codes of a stop, separated by spaces.
func errorCodesAt(p Place) string {
	_, rest, _ := strings.Cut(errorCodes, "\n"+codesKey(p))
	codes, _, _ := strings.Cut(rest, "\n")
	return codes
}
