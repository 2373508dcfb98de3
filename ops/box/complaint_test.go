package box

import (
	"encoding/json"
	"math/rand/v2"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/ops/symptom"
	"highwater/text/amount"
	"highwater/viz/form"
)

// listed are the places of the causes in a list.
func listed(b *Box) (places []string) {
	s := b.View(amount.EN).Suggestions
	if s == nil {
		return nil
	}
	for _, group := range s.Groups {
		places = append(places, idsOf(group.Choices)...)
	}
	return places
}

// firstListed is the cause that a box lists first, or else what it does instead.
func firstListed(b *Box) string {
	if !b.complaint.isOpen() {
		return "answers as " + string(b.kind)
	}
	return listed(b)[0]
}

// firstCard pastes a text, and opens the first cause.
func firstCard(t *testing.T, texts ...string) *Box {
	b := paste(t, texts...)
	require.NoError(t, b.See(listed(b)[0]))
	return b
}

func idsOf(parts []form.Part) (ids []string) {
	for _, part := range parts {
		ids = append(ids, part.ID)
	}
	return ids
}

func TestAComplaintListsItsCauseInBothLanguages(t *testing.T) {
	data, err := os.ReadFile("testdata/complaints.txt")
	require.NoError(t, err)
	for _, block := range strings.Split(string(data), "\n=== ")[1:] {
		lines := strings.SplitN(block, "\n", 4)
		cause := lines[0]
		for _, sentence := range lines[1:3] {
			b := paste(t, sentence+"\n"+lines[3])
			assert.NotContains(t, b.complaint.place, "/", "no cause is chosen for the reader")
			assert.Contains(t, strings.Join(listed(b), " ")+" ", "/"+cause+" ", sentence)
		}
	}
}

func TestOnlyAStatedValueRulesACauseOut(t *testing.T) {
	for place, value := range map[string]string{
		"lost/key-overwritten":       "cleanup.policy=delete",
		"lost/missed-commit":         "cleanup.policy=delete",
		"transaction/missed-abort":   "cleanup.policy=delete",
		"nothing-read/missed-marker": "cleanup.policy=delete",
		"lost/size-wins":             "retention.bytes=-1",
		"lost/acks-none":             "acks=all",
		"lost/unclean-on":            "unclean.leader.election.enable=false",
		"reread/manual-commit":       "enable.auto.commit=true",
	} {
		b := paste(t, otherSubject)
		require.NoError(t, b.See(place), place)
		require.NoError(t, b.Add(value))
		assert.Equal(t, path.Dir(place), b.View(amount.EN).Place)
		assert.NotContains(t, listed(b), place)
	}
}

const otherSubject = "The sink copies every price with the wrong currency.\nAll else is fine."

func TestWordsAloneGetNoVerdictAndAWayToEverySymptom(t *testing.T) {
	b := paste(t, otherSubject)
	v := b.View(amount.EN)
	assert.Equal(t, Question, v.Kind)
	assert.Empty(t, v.Answer.Fields)
	assert.Contains(t, idsOf(v.Ways), ownAnswer, "the search")
	assert.Contains(t, v.Query, "wrong currency")
	require.Len(t, v.Suggestions.All, len(assumedKinds))
	for _, area := range v.Suggestions.All {
		for _, symptom := range idsOf(area.Choices) {
			require.NoError(t, b.See(symptom))
			assert.Len(t, listed(b), len(b.evidence().Causes(symptom)))
			assert.Equal(t, []string{suggestions, ownAnswer}, idsOf(b.View(amount.EN).Ways))
		}
	}
}

func TestAnUnknownErrorIsNotedBesideTheComplaint(t *testing.T) {
	const unknown = "\n2026-01-02 10:00:00,000 ERROR The printer is on fire"
	for _, log := range []string{unknown, unknown + "\nINFO Subscribed to topic(s): t"} {
		b := paste(t, "Old records are never deleted."+log)
		assert.Equal(t, "old-records/whole-segments", firstListed(b))
		assert.Len(t, b.View(amount.EN).Answer.Warnings, 1)
	}
}

// Each line of the file is a link of release 8989d5c7, and causes that it could name.
func TestAReleasedLinkOpensTheCauseThatItNamed(t *testing.T) {
	data, err := os.ReadFile("testdata/released-causes.txt")
	require.NoError(t, err)
	for line := range strings.Lines(string(data)) {
		link, names, _ := strings.Cut(line, "\t")
		causes := strings.Fields(names)
		for _, cause := range causes {
			for _, keys := range []string{cause, causes[0] + "&cause=" + cause} {
				var b Box
				require.NoError(t, b.Open(link+"&likely="+keys), link)
				assert.Equal(t, cause, path.Base(b.complaint.place), link)
			}
		}
	}
	var b Box
	require.NoError(t, b.Open("#setup=topic&values=&ask=gone-early,order,skipped"))
	assert.Equal(t, []string{"lost", "order"}, b.complaint.suggested)
}

const stuckReader = "My consumer gets nothing new, but the hush topic grows.\n" +
	"isolation.level=read_committed"

func TestACardHasOneCauseWithItsSceneItsCheckAndItsRemedy(t *testing.T) {
	v := firstCard(t, stuckReader).View(amount.EN)
	assert.Equal(t, "Possibly: an open transaction holds the consumer back", v.Answer.Headline)
	assert.Equal(t, "open-transaction", v.Figure.Name)
	assert.Contains(t, v.Figure.Note, "your `isolation.level` (read_committed)")
	assert.Contains(t, v.Diagnosis.Command, "describe-producers")
	assert.Equal(t, "abort-transaction", v.Diagnosis.Remedy.Procedures[0].Name)
	assert.Contains(t, v.Answer.Basis, "The simulator reproduces it.")
	assert.NotContains(t, v.Answer.Basis, "tried")
	assert.Equal(t, []string{suggestions, "nothing-read", ownAnswer}, idsOf(v.Ways))
	assert.Empty(t, v.Answer.Symptoms)
	assert.NotEmpty(t, v.Answer.Fields)
}

func TestASceneSaysWhetherItHasTheReadersValues(t *testing.T) {
	const complaint = "Old messages are not deleted.\n"
	day := firstCard(t, complaint+"retention.ms=86400000").View(amount.EN).Figure
	assert.Equal(t, "whole-segment-day", day.Name)
	assert.Regexp(t, "your `retention.ms` .24.h.. Its other", day.Note, "segment.ms was not stated")

	other := firstCard(t, complaint+"retention.ms=259200000").View(amount.EN).Figure
	assert.Equal(t, "The scene plays example values, not yours.", other.Note)
	assert.Contains(t, other.Own.Link, "set.keep=259200000")

	assert.Nil(t, firstCard(t, complaint+"retention.ms=-1").View(amount.EN).Figure)
}

func TestTheReaderTurnsToAnotherCauseOrAnotherSymptom(t *testing.T) {
	b := paste(t, stuckReader)
	first := listed(b)
	assert.Greater(t, len(first), symptom.SuggestedMax)
	require.NoError(t, b.See("nothing-read"))
	assert.Contains(t, listed(b), "nothing-read/no-coordinator")
	assert.Error(t, b.See("nothing-read/acks-none"), "it is no cause of this symptom")
	require.NoError(t, b.See(suggestions))
	assert.Equal(t, first, listed(b))
	assert.Contains(t, guaranteed(t, b), "resumes from the last commit")
}

func TestAnEditedValueRanksTheCausesAgain(t *testing.T) {
	b := paste(t, "Records are lost after they were sent.\nacks=1")
	assert.Equal(t, "lost/acks-leader", firstListed(b))
	require.NoError(t, b.Set("acks", "0"))
	assert.Equal(t, "lost/acks-none", firstListed(b))
}

func TestAValueRulesOutTheCausesOfAnotherKindToo(t *testing.T) {
	const topic = "\ndefault.replication.factor=3\nmin.insync.replicas=2"
	assert.Contains(t, paste(t, "linger.ms=5"+topic).evidence().Causes("lost"), "acks-leader")
	assert.NotContains(t, paste(t, "acks=all"+topic).evidence().Causes("lost"), "acks-leader")
}

func TestWhatComesBeforeACause(t *testing.T) {
	const lost, routine = "We lose messages.\n", "\nINFO Revoke previously assigned partitions t-0"
	const report = "We run three brokers, and our topic takes about a million events a day. " +
		"Since Monday, old records are never deleted from it."
	for want, texts := range map[string][]string{
		"answers as producer": {"acks=1", "Here is my config:\nacks=1",
			"# We lose messages\nacks=1", lost + "acks=ALL", "Is acks=ALL enough?",
			"Billing service\nacks=1",
			"Our topic has min.insync.replicas=1 and that is all.\nacks=all",
			"GROUP  Topic  Pid  Offset  Lag\nacks=1"},
		"answers as topic": {"Мы поставили retention.ms в 7 дней.",
			lost + "kafka-topics.sh --create --topic t --config retention.hours=1"},
		"answers as mirror": {"Is a failover safe with this?\na->b.enabled=true",
			"Will our groups resume?\na->b.enabled=true", "Безопасно ли это?\na->b.enabled=true"},
		"answers as log": {lost + "acks=1\nSSL handshake failed"},
		"answers as question": {"Why do we lose messages?", "Is retention.ms=1000 enough?",
			"Old records are never deleted."},
		"lost/acks":    {"Something is odd here.\nacks=1"},
		"old-records/": {"Something is odd here." + routine},
		"lost/acks-leader": {lost + "acks=1" + routine,
			"Why do we lose messages with acks=1?"},
		"lost/": {"We lose messages when the leader dies.\n" +
			"my.option=1\nother.option=2"},
		"nothing-read/starts-at-end": {"Consumer stuck.\nINFO Subscribed to topic(s): t"},
		"tombstones/two-passes":      {"Our tombstones are never removed.\nsegment.ms=1000"},
		"old-records/whole-segments": {"Old records are never deleted.\nkey-1 null", report},
	} {
		for _, text := range texts {
			assert.Regexp(t, "^"+want, firstListed(paste(t, text)), text)
		}
	}
}

func TestAnErrorThatComesFirstStillOffersTheSymptom(t *testing.T) {
	b := paste(t, "We lose messages.\nacks=1\nSSL handshake failed")
	assert.Equal(t, "answers as log", firstListed(b))
	assert.Equal(t, "lost/acks-leader", listed(b)[0])
}

func TestASentenceCanFollowItsConfigs(t *testing.T) {
	b := paste(t, "acks=1")
	require.NoError(t, b.Add("Why do we lose messages?"))
	assert.Equal(t, "lost/acks-leader", firstListed(b))
	require.NoError(t, b.Add("acks=0"))
	assert.Equal(t, "lost/acks-none", firstListed(b))
}

func TestNoKnownMessageIsTakenForAComplaint(t *testing.T) {
	data, err := os.ReadFile("../pasted/testdata/lines.txt")
	require.NoError(t, err)
	known := 0
	for line := range strings.Lines(string(data)) {
		if isMessage(line) {
			known++
			assert.Empty(t, wordsOf(line).sentences, line)
		}
	}
	assert.Greater(t, known, 100)
}

func TestALinkHasTheAnswerAndNoneOfTheWords(t *testing.T) {
	for _, b := range []*Box{paste(t, stuckReader), firstCard(t, stuckReader),
		firstCard(t, otherSubject), firstCard(t, "We lose hush records.\nSSL handshake failed"),
		paste(t, "The hush records were acknowledged, but lost after the leader changed.\nHelp!"),
		paste(t, "The hush reader skips events.\ncleanup.policy=compact", "auto.offset.reset=none"),
		paste(t, "Old hush records with future timestamps are not deleted.\nretention.ms=9"),
		paste(t, "The hush reader is stuck.\nINFO Seeking to offset 5120 for partition hush-3"),
	} {
		v := b.View(amount.RU)
		v.Query = "" // it goes only to the search
		shown, err := json.Marshal(v)
		require.NoError(t, err)
		assert.NotContains(t, string(shown), "hush")

		var other Box
		require.NoError(t, other.Open(v.Link))
		opened := other.View(amount.RU)
		assert.Equal(t, v.Link, opened.Link)
		assert.Equal(t, v.Answer.Headline+v.Answer.Explanation,
			opened.Answer.Headline+opened.Answer.Explanation, v.Link)
		assert.Equal(t, v.Suggestions, opened.Suggestions, v.Link)
		assert.Equal(t, v.Figure, opened.Figure, v.Link)
	}
	for _, keys := range []string{"&symptom=odd", "&ask=lost,odd", "&ask=lost,lost,lost,lost",
		"&symptom=lost&with.topic=segment.ms:soon"} {
		assert.Error(t, new(Box).Open("#setup=producer&values="+keys), keys)
	}
}

func TestAnyStepsLeaveAnAnswerWhoseLinkOpens(t *testing.T) {
	texts := []string{stuckReader, otherSubject,
		"We lose messages.\nacks=1", "Something is odd here.\nacks=0",
		"Why are there duplicates?", "SSL handshake failed", "INFO Subscribed to topic(s): t",
		"The copy lags behind.\na->b.enabled=true", `.option("startingOffsets", "earliest")`,
		"acks=ALL", "replication.factor=1"}
	random := rand.New(rand.NewPCG(77, 1))
	for range 30 {
		b := paste(t, texts[random.IntN(2)])
		for range 8 {
			if b.View(amount.EN).Answer == nil { // the reader has turned to the search
				require.NoError(t, b.See(suggestions))
			}
			v := b.View(amount.EN)
			require.NotEmpty(t, v.Answer.Headline)
			require.NoError(t, new(Box).Open(v.Link), v.Link)
			places := slices.Concat(idsOf(v.Ways), idsOf(v.Answer.Symptoms), listed(b))
			if random.IntN(3) == 0 || places == nil {
				require.NoError(t, b.Add(texts[random.IntN(len(texts))]))
			} else {
				require.NoError(t, b.See(places[random.IntN(len(places))]))
			}
		}
	}
}
