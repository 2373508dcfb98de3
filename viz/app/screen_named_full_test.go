//go:build full

package app

import (
	"fmt"
	"testing"
)

// TestNamedThingsAreVisible checks that the stage spells out every key, client, group and topic
// that a stop names, and that a record in focus is not folded away. For one lesson, run
//
//	go test ./viz/app -run TestNamedThingsAreVisible/failover
func TestNamedThingsAreVisible(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	for _, l := range sampleLessons(t, s) {
		t.Run(l.ID, func(t *testing.T) {
			do(t, s, "lesson "+l.ID)
			for i := range max(len(l.Variants), 1) {
				if i > 0 {
					do(t, s, "variant "+l.Variants[i].ID)
				}
				for _, stop := range s.run().Stops {
					for _, lang := range []string{"en", "ru"} {
						do(t, s, "lang "+lang, "seek stop="+stop.ID)
						checkNamed(t, s, fmt.Sprint(s.run().Variant, " ", stop.ID, " ", lang))
					}
				}
			}
		})
	}
}
