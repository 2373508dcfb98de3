package fixedseed

import (
	"flag"
	"os"

	_ "pgregory.net/rapid" // defines the flags

	"highwater/tests/support/suite"
)

const (
	fixedSeed  = "1"
	quickCases = "20" // rapid's own default is 100
)

func init() {
	setDefault("rapid.seed", "RAPID_SEED", fixedSeed)
	if !suite.Full {
		setDefault("rapid.checks", "RAPID_CHECKS", quickCases)
	}
}

// setDefault sets a flag before the command line is read, unless its variable has set it.
func setDefault(name, variable, value string) {
	if os.Getenv(variable) != "" {
		return
	}
	if err := flag.Set(name, value); err != nil {
		panic(err)
	}
}
