package fixedseed

import (
	"flag"

	_ "pgregory.net/rapid" // defines the flag, with RAPID_SEED as its default
)

func init() {
	const random, fixed = "0", "1"
	seed := flag.Lookup("rapid.seed").Value
	if seed.String() != random {
		return
	}
	if err := seed.Set(fixed); err != nil {
		panic(err)
	}
}
