package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const beforeRejection = "cluster brokers=3\ntopic orders partitions=2 replicas=3\nproducer shop\n"

func notesOfLine(s *Session, number int) (texts []string) {
	for _, note := range s.Status().History.Notes {
		if note.Line == number {
			texts = append(texts, note.Text)
		}
	}
	return texts
}

func TestALineThatKafkaRejectsHasANoteWithTheCause(t *testing.T) {
	for rejected, cause := range map[string]string{
		"alter orders cleanup.policy=compacted":         "INVALID_CONFIG.*compacted",
		"topic other segment.bytes=100":                 "INVALID_CONFIG.*at least",
		"delete-records orders partition=0 before=1000": "OFFSET_OUT_OF_RANGE",
	} {
		s := atSandbox(t)
		edit(t, s, beforeRejection+rejected+"\nproduce shop orders records=(alice=paid)\nwait 10s")
		notes := notesOfLine(s, 4)
		require.Len(t, notes, 1, rejected)
		assert.Regexp(t, cause, notes[0])
		assert.Empty(t, notesOfLine(s, 5), rejected)

		do(t, s, "lang ru")
		assert.Regexp(t, "[а-я]", notesOfLine(s, 4)[0])
	}
}

func TestARejectedTopicThatALaterLineNeedsHasOneNote(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, beforeRejection+"topic other retention.ms=1h\nproduce shop other\nwait 1s")
	assert.Len(t, notesOfLine(s, 4), 1)
}

func TestTheCardTellsOfARejectedConfigFromItsMomentOn(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, beforeRejection+"clock 5s\nalter orders cleanup.policy=compacted\n"+
		"produce shop orders records=(alice=paid)\nwait 10s")
	assert.Regexp(t, "cleanup.policy=compacted.*INVALID_CONFIG", s.Status().Sandbox.News)
	do(t, s, "rewind 2s")
	assert.NotContains(t, s.Status().Sandbox.News, "INVALID_CONFIG")
}
