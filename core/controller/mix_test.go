package controller

import (
	"testing"

	"highwater/core/keytest"
	"highwater/core/metadata"
)

// TestEveryFieldShowsInTheKey holds Mix to the struct.
func TestEveryFieldShowsInTheKey(t *testing.T) {
	c := &Controller{Config: &metadata.Config{}, Image: &metadata.Image{}}
	keytest.Check(t, keytest.Subject{
		State: c,
		Mix:   c.Mix,
		IDs:   map[string]string{"Waiting.Msg": "message"},
		Micros: []string{"Sessions.Contact", "Waiting.Deadline", "UncleanAt", "RebalanceAt",
			"ActiveSince"},
		Except: map[string]string{
			"Config": "is held to its struct in metadata",
			"Image":  "is held to its struct in metadata",
		},
	})
}
