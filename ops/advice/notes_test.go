package advice

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/text/amount"
	"highwater/text/i18n"
)

const sampleTexts = `believed
all: Wait for {value}.

rebuild
all: Follow {procedure-rebuild-replica}.

risky
all: Read {procedure-reset-offsets}, or see {docs-kafka}.

read
all: Segments stay.

read.source
all: UnifiedLog.deleteOldSegments, LogCleaner.clean
`

func sample(t *testing.T) *i18n.Texts {
	parsed, err := i18n.Parse(sampleTexts)
	require.NoError(t, err)
	return parsed
}

func TestTheBasisClaimsOnlyWhatTheTextsHave(t *testing.T) {
	for _, c := range []struct {
		keys      []string
		simulated bool
		grounds   []string
		basis     string
	}{
		{[]string{"believed"}, false, []string{"unchecked"}, "This advice was not checked."},
		{[]string{"risky"}, false, []string{"unchecked"}, "This advice was not checked."},
		{[]string{"rebuild"}, false, []string{"tried", "unchecked"},
			"The steps of a rebuild by reassignment were tried on Kafka 4.2.0. " +
				"The rest was not checked."},
		{[]string{"believed"}, true, []string{"simulated", "unchecked"},
			"The simulator reproduces the message, but not its cure. The rest was not checked."},
		{[]string{"read", "believed"}, false, []string{"read", "unchecked"},
			"A part of the answer was read in Kafka 4.2.0's source: " +
				"`UnifiedLog.deleteOldSegments`, `LogCleaner.clean`. The rest was not checked."},
	} {
		notes := Notes{Lang: amount.EN, Simulated: c.simulated}
		for _, key := range c.keys {
			notes.Say(sample(t), key)
		}
		assert.Equal(t, c.grounds, notes.Grounds())
		assert.Equal(t, c.basis, notes.Basis())
	}
}

func TestAReferenceIsNamedInTheTextAndListedOnce(t *testing.T) {
	notes := Notes{Lang: amount.EN}
	for range 2 {
		assert.Equal(t, "Read “Move a group's offset in one partition”, or see Apache Kafka.",
			notes.Say(sample(t), "risky"))
	}
	require.Len(t, notes.Procedures(), 1)
	assert.Equal(t, "reset-offsets", notes.Procedures()[0].Name)
	require.Len(t, notes.Links(), 2)
	assert.Equal(t, "Apache Kafka documentation", notes.Links()[1].Label)
}

func TestAProcedureBringsWhatItRefersTo(t *testing.T) {
	notes := Notes{Lang: amount.RU}
	notes.Add(Find("elect-unclean"))
	require.Len(t, notes.Procedures(), 2)
	assert.Equal(t, "replace-broker", notes.Procedures()[1].Name)
	assert.Len(t, notes.Links(), 2)
}

func TestAPastedValueIsNoReference(t *testing.T) {
	const pasted = "{procedure-delete-records}"
	notes := Notes{Lang: amount.EN}
	assert.Equal(t, "Wait for "+pasted+".", notes.Say(sample(t), "believed", "value", pasted))
	assert.Empty(t, notes.Procedures())
}
