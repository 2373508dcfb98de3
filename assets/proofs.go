package assets

import (
	_ "embed"
	"strconv"
	"strings"
)

// proofs.txt says which recordings of Apache Kafka come to the same reasons as this program. A line
// is a reason, how many recorded runs of Kafka's storage classes come to it, one of them (- if none
// does), the histories of a real cluster that do, and the recordings of a real client; the names of
// these have a slash. A test makes it from the recordings.
//
//go:embed proofs.txt
var proofs string

// Proof is what vouches for a reason.
type Proof struct {
	Cases     int
	Histories []string
	Clients   []string
}

// ProofOf finds what vouches for a reason, by its key.
func ProofOf(reason string) Proof {
	rest, found := strings.CutPrefix(proofs, reason+" ")
	if !found {
		_, rest, found = strings.Cut(proofs, "\n"+reason+" ")
	}
	line, _, _ := strings.Cut(rest, "\n")
	words := strings.Fields(line)
	if !found || len(words) < 2 {
		return Proof{}
	}
	n, _ := strconv.Atoi(words[0]) // the file is generated
	p := Proof{Cases: n}
	for _, name := range words[2:] {
		if strings.Contains(name, "/") {
			p.Clients = append(p.Clients, name)
		} else {
			p.Histories = append(p.Histories, name)
		}
	}
	return p
}
