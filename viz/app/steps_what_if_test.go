package app

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// withBranch is a lesson of one lost response, whose own blocks begin on line 14.
func withBranch(blocks string) Source {
	return Source{Name: "mine.lesson", Text: `lesson id=mine screen=producer
en: A lost response

param idempotent is=false values=(false, true)
en: Idempotence

cluster
topic orders
producer shop enable.idempotence=$idempotent

scene retry control=idempotent as=switch

# Its branches
` + blocks + `

produce shop orders key=alice value=placed
drop-response shop
send shop orders key=alice value=paid
wait 1s

say at=lost
en: The response is lost.

wait 35s

outcome copies given=(shop.acked=2)
en: {b1.records} records

say at=retried outcome=copies
en: The shop has sent it again.
`}
}

const lostAgain = "whatif again after=lost do=(drop-response shop, wait 70s)\nen: And again?"

func openBranched(t *testing.T, source Source, keys string) *Session {
	s := open(t, Options{Lang: "en"})
	require.NoError(t, s.OpenLesson(source))
	require.NoError(t, s.OpenLink("#lesson=mine&scene=retry&steps=start"+keys))
	return s
}

// whatIfMenus has the commands that the menu "What if" offers at each press.
func whatIfMenus(s *Session) (menus []string) {
	for i := range s.steps.Count() + 1 {
		s.steps.GoTo(i)
		s.changed()
		menu := ""
		for _, link := range s.Status().Turn.Links {
			if strings.Contains(link.Line, "if=") {
				menu += link.Line + ";"
			}
		}
		menus = append(menus, menu)
	}
	return menus
}

// suggested has the commands of the written branches that "Try it yourself" offers.
func suggested(t *testing.T, s *Session) (lines []string) {
	do(t, s, "steps off", TryOffersLine)
	for _, change := range s.FigureReport().Try.Suggestions {
		lines = append(lines, change.Label+" "+change.Line)
	}
	return lines
}

func TestAScenesBranchIsOfferedInItsPanelAndNotInItsSteps(t *testing.T) {
	assert.Empty(t, strings.Join(whatIfMenus(openBranched(t, withBranch(""), "")), ""))
	s := openBranched(t, withBranch(lostAgain), "&ui=bare")
	assert.Empty(t, strings.Join(whatIfMenus(s), ""))
	assert.Equal(t, []string{"And again? again whatif=again"}, suggested(t, s))
}

func TestAWrittenBranchHasItsOwnEditsItsLinkAndTheScenesOutcome(t *testing.T) {
	source := withBranch(lostAgain + "\n\nfold whatif=again\n\n" +
		"tell whatif=again kind=lost nth=-1\nen: Lost once more.\n\n" +
		"tell kind=lost\nen: Lost in the story.")
	s := openBranched(t, source, "")
	assert.NotContains(t, toldIn(s), "once more")
	do(t, s, "steps to=99")
	left := s.Link()
	do(t, s, "steps whatif=again")
	assert.Equal(t, "Lost once more.\n4 records\n", toldIn(s))
	do(t, s, "steps to=99")
	assert.Equal(t, "4 records", s.Status().Outcome)
	assert.Error(t, s.Do("steps if=1"))

	linked := openBranched(t, source, "")
	require.Contains(t, s.Link(), "&whatif=again&")
	require.NoError(t, linked.OpenLink(s.Link()))
	assert.Equal(t, s.Link(), linked.Link())
	do(t, linked, "steps to=0", "steps back")
	assert.Equal(t, left, linked.Link())
	require.NoError(t, linked.OpenLink("#lesson=mine&scene=retry&whatif=again"))
	assert.Contains(t, linked.caption(), "And again?")
}

func TestAWrittenBranchIsPlayedOnlyWithItsValues(t *testing.T) {
	s := openBranched(t, withBranch(lostAgain), "&set.idempotent=true")
	assert.ErrorContains(t, s.Do("steps whatif=again"), "again")
	assert.Error(t, s.OpenLink("#lesson=mine&scene=retry&steps=start&whatif=other"))

	widened := strings.Replace(lostAgain, "after=", "for=idempotent after=", 1)
	s = openBranched(t, withBranch(widened), "&set.idempotent=true&whatif=again")
	do(t, s, "steps to=99")
	assert.Equal(t, "2 records", s.Status().Outcome)
}

func TestAFaultyBranchIsAnErrorWithItsLine(t *testing.T) {
	const question = "\nen: What if?"
	for block, want := range map[string]string{
		"whatif a after=lost do=(wait 1m)":                         "needs a ru: or en: text",
		"whatif a do=(wait 1m)" + question:                         "needs the stop",
		"whatif a after=lost" + question:                           "its commands",
		"whatif a after=lots do=(wait 1m)" + question:              `has no stop "lots"`,
		"whatif a after=lost do=(kil b1)" + question:               "kil b1",
		"whatif a after=lost do=(kill b7)" + question:              "kill b7",
		"whatif a after=lost do=(wait 1s)" + question:              "no block of outcome copies",
		"whatif a after=lost do=(wait 1m) for=speed" + question:    "no param or variant",
		"whatif a after=lost do=(wait 1m) if=(b1.up=1)" + question: "needs a param",
		"whatif a after=lost do=(wait 1m)\nen: {b9.leo}?":          "b9",
		"tell whatif=agian kind=lost\n\n" + lostAgain:              "did you mean again",
		"tell whatif=again kind=truncate\n\n" + lostAgain:          "matches no turn",
		"tell whatif=again kind=lost stop=lost\n\n" + lostAgain:    "a branch has no stops",
	} {
		err := open(t, Options{Lang: "en"}).OpenLesson(withBranch(block))
		require.ErrorContains(t, err, want, block)
		assert.ErrorContains(t, err, "mine.lesson:14:", block)
	}
	err := open(t, Options{Lang: "en"}).OpenLesson(withBranch(lostAgain + "\n\n" + lostAgain))
	assert.ErrorContains(t, err, `mine.lesson:17: duplicate whatif "again"`)
	err = open(t, Options{Lang: "en"}).OpenLesson(
		withEdits("whatif a after=empty do=(wait 1s)" + question))
	assert.ErrorContains(t, err, "mine.lesson:15: a whatif ends on its scene's outcome")
}

func TestAHistorysBranchEndsOnTheRowsThatDifferAndNothingElse(t *testing.T) {
	s := withHistory(t, `cluster brokers=1
topic t
producer app enable.idempotence=false
produce app t key=a value=1
drop-response app
produce app t key=b value=2
consume reader t`)
	do(t, s, "steps next", "steps to=1")
	require.Contains(t, spaced(s.caption()), "sends `a=1`")
	do(t, s, "steps if=1", "steps to=99")
	assert.Equal(t, "The fate of one record changes. Now, `a=1`: *duplicated*; 2 copies in the "+
		"log; read by `reader` twice. Before, `a=1`: in the log once; read by `reader` once.",
		spaced(s.caption()))
	assert.Equal(t, 1, strings.Count(toldIn(s), "The fate of"))
	assert.NotContains(t, toldIn(s), "repeats offset", "the harm has no result of its own")
}

func TestAScenesTryEndsOnlyOnTheTopicsOfItsCast(t *testing.T) {
	ending := func(cast string) string {
		source := withBranch("topic audit")
		source.Text = strings.NewReplacer("as=switch", "as=switch cast=("+cast+")",
			"drop-response shop", "produce shop audit key=carol value=seen").Replace(source.Text)
		s := openBranched(t, source, "&ui=bare")
		do(t, s, "steps off", "again acks=0")
		return fmt.Sprint(s.FigureReport().Try.Result.Cards)
	}
	assert.Contains(t, ending("audit"), "carol=seen")
	assert.NotContains(t, ending("orders"), "carol=seen")
	assert.Contains(t, ending("orders"), "alice=placed")
}

func TestAPhoneListsTheFaultsOfAHistorysStepOnASheet(t *testing.T) {
	s := withHistory(t, "cluster brokers=3\ntopic t replicas=3\nproducer app\n"+
		"produce app t key=a value=1")
	pressable := func() (lines []string) {
		for _, hit := range s.Frame(360, 640).Hits {
			lines = append(lines, hit.Line)
		}
		return lines
	}
	do(t, s, "steps next")
	step := slices.Index(whatIfMenus(s), "steps if=1;steps if=2;")
	do(t, s, fmt.Sprint("steps to=", step))
	require.NotContains(t, pressable(), "steps if=2")
	do(t, s, "steps faults")
	assert.Subset(t, pressable(), []string{"steps if=1", "steps if=2"})
}
