package conversation_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/why"
	"highwater/explain/conversation"
	"highwater/explain/fate"
	"highwater/explain/subject"
	"highwater/sim/trace"
	"highwater/sim/world"
	_ "highwater/tests/support/lessgc"
)

// phrases stand for commands, or for settings, in the stories.
var phrases = strings.NewReplacer(
	"ONE_BROKER", "cluster; topic t; producer p",
	"TWO_BROKERS", "cluster brokers=2; topic t assignment=(b1:b2)",
	"THREE_BROKERS", "cluster brokers=3; topic t assignment=(b1:b2:b3)",
	"COORDINATED", "cluster brokers=2 compaction=coordinated; topic t assignment=(b1:b2)",
	"TWO_CLUSTERS", "cluster mirror.version=1; cluster mirror.version=1",
	"MIRROR", "mirror m start from=1 on=2 topics=(t)",
	"MAKER", "mirrormaker m from=1 on=2 topics=(t)",
	"BEGIN_X", "producer x transactional.id=x; txn x init; txn x begin",
	"COMPACTED", "cleanup.policy=compact segment.ms=1000 min.cleanable.dirty.ratio=0.001",
	"TIERED", "cluster remote.log.storage.system.enable=true; topic t remote.storage.enable=true "+
		"local.retention.ms=1000 segment.ms=1000",
	"EARLIEST", "auto.offset.reset=earliest",
	"KIP_848", "group.protocol=consumer",
	"NOT_IDEMPOTENT", "enable.idempotence=false request.timeout.ms=2000",
)

// arguments are those of a directive or an edit.
type arguments []datadriven.CmdArg

func (a arguments) index(key string) int {
	return slices.IndexFunc(a, func(arg datadriven.CmdArg) bool { return arg.Key == key })
}

func (a arguments) has(key string) bool { return a.index(key) >= 0 }

func (a arguments) list(key string) []string {
	if !a.has(key) {
		return nil
	}
	return a[a.index(key)].Vals
}

func (a arguments) value(key string) string { return strings.Join(a.list(key), "") }

// story is a history, whose conversation begins with step first.
type story struct {
	timeline *trace.Timeline
	first    int
	stops    []conversation.Stop
}

// play takes commands with semicolons between them. The conversation begins at the one after ">>",
// "@NAME" is a stop of the scene, and "clock TIME" lets the clock run.
func play(t *testing.T, commands string) story {
	p, s := trace.NewPlayer(trace.Empty(trace.Journal{}), 0), story{first: 1}
	for text := range strings.SplitSeq(phrases.Replace(commands), ";") {
		command, isFirst := strings.CutPrefix(words(text), ">> ")
		if isFirst {
			s.first = p.Len() + 1
		}
		if name, isStop := strings.CutPrefix(command, "@"); isStop {
			s.stops = append(s.stops, conversation.Stop{Name: name, Step: p.Len()})
		} else if time, isClock := strings.CutPrefix(command, "clock "); isClock {
			require.NoError(t, p.RunClock(spanOf(t, time)))
		} else {
			require.NoError(t, p.Do(command, trace.StepsMax), command)
		}
	}
	s.timeline = p.Timeline()
	return s
}

func spanOf(t *testing.T, text string) api.Span {
	span, err := api.ParseSpan(text)
	require.NoError(t, err)
	return span
}

func (s story) end() *world.World { return s.timeline.World(s.timeline.Len()) }

func (s story) read(q conversation.Question) *conversation.Conversation {
	return conversation.Read(s.timeline, s.first, s.timeline.Len(), q, nil)
}

// TestStories prints the presses of the histories in testdata/stories, each of which stands under
// its rule. A story without commands has those of the one before. Lines that begin with "tell" or
// "fold" are edits. The directive "ask" takes:
//
//	follow=NAME, related=NAME   the record of the question, and one that decides its fate
//	choose=HOW                  the same, by harm, exposed, waiting, stranded or forgotten
//	rest, moves, harmed, since  the fields of Question that have these names
//	scene                       a scene, with any of play, why, subject, brokers, clients, topics
//	fault=NAME at=KIND          the "What if" of the first press of a kind
//	only=(KIND, …)              prints the presses of some kinds, and only names the others
//	show=(…)                    also prints faults, folded, worlds or fields
func TestStories(t *testing.T) {
	datadriven.Walk(t, "testdata/stories", func(t *testing.T, path string) {
		var latest story
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			require.Equal(t, "ask", d.Cmd)
			commands, edits := splitEdits(t, d.Input)
			if commands != "" {
				latest = play(t, commands)
			}
			s, args := latest, arguments(d.CmdArgs)
			p := printer{args: args}
			var branch *conversation.Branch
			if args.has("fault") {
				branch = s.branch(t, args)
				s.timeline, s.first = branch.Timeline, branch.Step+1
				p.printBranch(branch)
			}
			q := s.question(t, args)
			q.Edits, q.Branch = edits, branch
			c := s.read(q)
			requireUnbroken(t, d.Pos, c, s.end())
			p.print(c, q)
			return p.out.String()
		})
	})
}

func splitEdits(t *testing.T, input string) (commands string, edits []*conversation.Edit) {
	for text := range strings.Lines(input) {
		if !strings.HasPrefix(text, "tell") && !strings.HasPrefix(text, "fold") {
			commands += text
			continue
		}
		verb, parsed, err := datadriven.ParseLine(strings.TrimSpace(text))
		require.NoError(t, err)
		args := arguments(parsed)
		e := &conversation.Edit{Folds: verb == "fold", Kinds: args.list("kind"),
			Stops: args.list("stop"), Record: args.value("record"), Node: args.value("node"),
			Test: decision.Rule(args.value("test")), HasWords: args.has("words"),
			OnlyWords: args.has("only-words")}
		if args.has("nth") {
			_, err = fmt.Sscan(args.value("nth"), &e.Nth)
			require.NoError(t, err)
		}
		if args.has("if") {
			e.Holds = func(*conversation.Turn) bool { return args.value("if") == "true" }
		}
		edits = append(edits, e)
	}
	return commands, edits
}

func (s story) question(t *testing.T, args arguments) conversation.Question {
	end := s.end()
	q := conversation.Question{Walker: fate.NewWalker(end), WithRest: args.has("rest"),
		WithMoves: args.has("moves")}
	harm := conversation.HarmBetween(s.timeline.World(s.first-1), end)
	if len(harm) > 0 {
		q.Harms = [][]world.Damage{harm}
	}
	find := func(key string) fate.ID {
		row := fate.Read(s.timeline, 1, s.timeline.Len(), nil).Find(args.value(key), nil)
		require.NotNil(t, row, args.value(key))
		return row.ID
	}
	if args.has("follow") {
		q.Record = &conversation.Choice{ID: find("follow")}
	}
	if args.has("related") {
		q.Record.Related = []fate.ID{find("related")}
	}
	switch args.value("choose") {
	case "harm":
		q.Record = q.ChoiceOf(&harm[0])
	case "exposed":
		q.Record = q.Exposed(end, &harm[0])
	case "waiting":
		q.Record = q.Waiting(end)
	case "stranded":
		q.Record = q.Stranded(end)
	case "forgotten":
		q.Record = q.Forgotten(end)
	}
	for i := 0; args.has("harmed") && i < len(harm); i++ {
		q.Harmed = append(q.Harmed, q.ChoiceOf(&harm[i]))
	}
	if args.has("since") {
		q.Since = api.Start.Add(spanOf(t, args.value("since")))
	}
	if args.has("scene") {
		q.Scene = s.scene(t, args)
	}
	return q
}

func (s story) scene(t *testing.T, args arguments) *conversation.Scene {
	scene := &conversation.Scene{Stops: slices.Clone(s.stops),
		Scene: subject.Scene{Play: args.list("play"), Cast: subject.Cast{
			Brokers: args.list("brokers"), Clients: args.list("clients"),
			Topics: args.list("topics")}}}
	last := conversation.Stop{Name: "end", Step: s.timeline.Len()}
	for _, key := range args.list("why") {
		reason := why.Parse(key)
		require.Equal(t, key, reason.Key())
		last.Why = append(last.Why, reason)
	}
	scene.Stops = append(scene.Stops, last)
	if args.has("subject") {
		var err error
		scene.Subject, err = subject.Parse(args.list("subject"))
		require.NoError(t, err)
	}
	return scene
}

func (s story) branch(t *testing.T, args arguments) *conversation.Branch {
	for _, toldTurn := range s.read(conversation.Question{}).Turns {
		for _, fault := range toldTurn.Faults {
			if string(toldTurn.Name) == args.value("at") && fault.Name == args.value("fault") {
				branch, err := fault.Try(s.timeline, s.timeline.Len())
				require.NoError(t, err)
				return branch
			}
		}
	}
	require.FailNow(t, "no press offers the fault", "%v", args)
	return nil
}

// requireUnbroken checks that the presses lead from the first world to the last without a jump,
// that each rests only on earlier ones, and that no message arrives before it has left.
func requireUnbroken(t *testing.T, story string, c *conversation.Conversation, end *world.World) {
	w := c.Start
	for i, toldTurn := range c.Turns {
		require.Same(t, w, toldTurn.Before, story)
		require.Equal(t, i, c.Find(toldTurn.Address), "%s: %s", story, toldTurn.Address)
		for _, cause := range toldTurn.Causes {
			require.Negative(t, cause.Compare(toldTurn.Address), story)
		}
		if toldTurn.Kind == conversation.Message && toldTurn.Leg != conversation.Departure {
			require.GreaterOrEqual(t, toldTurn.After.Now, toldTurn.Wire.Sent, story)
		}
		w = toldTurn.After
	}
	require.Equal(t, end.Hash(), w.Hash(), story)
}
