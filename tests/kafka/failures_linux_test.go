//go:build full

package kafka

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"highwater/tests/support/evidence"
)

var recordingFile = flag.String("recording", "", "write the replicas' answers to this file")

const (
	// The control keeps the default delete.retention.ms, a day, so for it the outage is short.
	controlSettings = "cleanup.policy=compact segment.ms=1000 min.cleanable.dirty.ratio=0"
	longSettings    = controlSettings + " delete.retention.ms=1000"
	// longestOutage ends the wait for a Kafka that keeps tombstones and markers for broker 3.
	longestOutage = 3 * time.Minute
)

// cleaningSettings finds the broker configs that change when a tombstone or a marker goes.
var cleaningSettings = regexp.MustCompile(`(?m)^(log\.cleaner\.backoff|producer\.id)\..*`)

func fourFailures() []evidence.Failure {
	return []evidence.Failure{
		{Name: "deleted-key", Steps: evidence.Steps{
			Before: []string{"alice=100", "bob=250"},
			During: []string{"delete alice"}}},
		{Name: "aborted-write", Steps: evidence.Steps{
			Before: []string{"alice=100", "begin", "alice=0", "bob=100"},
			During: []string{"abort"},
			After:  []string{"begin", "carol=75", "commit"}}},
		{Name: "committed-write", Steps: evidence.Steps{
			Before: []string{"alice=100", "dave=10", "begin", "alice=0"},
			During: []string{"commit", "delete alice"},
			After:  []string{"begin", "bob=75", "abort"}}},
		{Name: "frozen-partition", Steps: evidence.Steps{
			Before: []string{"alice=100", "begin", "alice=250"},
			During: []string{"commit", "alice=300"},
			After:  []string{"dave=10"}}},
	}
}

// story plays a failure's steps in one topic, which has a transactional producer of its own.
type story struct {
	*cluster
	topic         string
	steps         evidence.Steps
	trial         *evidence.Trial
	isControl     bool
	transactional *kgo.Client
	inTransaction bool
	// end is the offset after the last record or marker of the steps played so far.
	end int64
}

// BenchmarkFourFailures is what the script reproduce runs. It reports what the long outage does,
// whatever that is. Only the control must pass.
func BenchmarkFourFailures(b *testing.B) {
	began := time.Now()
	progress := func(text string) {
		fmt.Fprintf(os.Stderr, "%4.0f s  %s\n", time.Since(began).Seconds(), text)
	}
	progress("Starting three brokers on 127.0.0.1.")
	c := installKafka(b)
	c.startBrokers()
	properties, err := os.ReadFile(c.dir + "/1.properties")
	require.NoError(b, err)
	r := evidence.Recording{Version: c.libs[strings.LastIndex(c.libs, "-")+1:],
		BrokerSettings: cleaningSettings.FindAllString(string(properties), -1),
		Failures:       fourFailures()}

	progress("Writing balances and opening transactions.")
	stories := c.beginStories(r.Failures)
	r.OutageSeconds = int(c.playOutage(stories, progress).Seconds())
	for _, id := range nodes {
		progress(fmt.Sprintf("Making broker %d the leader, and reading from the start.", id))
		c.collectAnswers(id, stories)
	}
	printRecording(r)
	if *recordingFile != "" {
		data, err := json.MarshalIndent(r, "", " ")
		require.NoError(b, err)
		require.NoError(b, os.WriteFile(*recordingFile, append(data, '\n'), 0o644))
	}
	for _, f := range r.Failures {
		assert.False(b, f.Control.Diverged(), "the replicas differ in the control of %s", f.Name)
	}
	progress("Removing the cluster.")
}

func (c *cluster) beginStories(failures []evidence.Failure) (stories []*story) {
	for i := range failures {
		f := &failures[i]
		f.Long.Settings = strings.Fields(longSettings)
		f.Control.Settings = strings.Fields(controlSettings)
		stories = append(stories, &story{topic: f.Name, steps: f.Steps, trial: &f.Long},
			&story{topic: f.Name + "-control", steps: f.Steps, trial: &f.Control, isControl: true})
	}
	for _, s := range stories {
		c.createOn(nodes, s.topic, strings.Join(s.trial.Settings, " "))
		s.cluster = c
		s.transactional = c.connect(kgo.TransactionalID(s.topic),
			kgo.TransactionTimeout(15*time.Minute))
		s.play(s.steps.Before)
	}
	return stories
}

// playOutage returns for how long broker 3 was out of the ISR.
func (c *cluster) playOutage(stories []*story, progress func(string)) time.Duration {
	progress("Stopping broker 3.")
	c.waitForISR(3)
	stopped := time.Now()
	c.stop(3)
	c.waitForISR(2)
	progress("Deleting keys and ending transactions without it.")
	for _, s := range stories {
		s.play(s.steps.During)
	}
	progress("Waiting for the cleaners of brokers 1 and 2.")
	waiting := slices.Clone(stories)
	c.waitFor("compaction", func(context.Context) bool {
		waiting = slices.DeleteFunc(waiting, func(s *story) bool {
			return s.isCleanedOn(1) && s.isCleanedOn(2)
		})
		for _, s := range stories {
			s.writeFiller()
		}
		return len(waiting) == 0 || time.Since(stopped) > longestOutage
	})
	for _, s := range waiting {
		progress("The cleaners have not finished " + s.topic + ". Going on without that.")
	}
	progress("Starting broker 3, and waiting until it is in every ISR.")
	c.start(3)
	c.waitForISR(3)
	outage := time.Since(stopped)
	for _, s := range stories {
		s.play(s.steps.After)
	}
	return outage
}

// play needs broker 1 to be the leader.
func (s *story) play(steps []string) {
	for _, step := range steps {
		switch {
		case step == "begin":
			require.NoError(s.t, s.transactional.BeginTransaction())
			s.inTransaction = true
		case step == "commit" || step == "abort":
			require.NoError(s.t, s.transactional.EndTransaction(s.t.Context(), step == "commit"))
			s.inTransaction = false
			s.waitFor("the marker", func(context.Context) bool {
				return !s.answerOf(1, s.topic).IsFrozen()
			})
		case s.inTransaction:
			s.produce(s.transactional, s.topic, step)
		default:
			s.produce(s.client, s.topic, strings.TrimPrefix(step, "delete "))
		}
	}
	s.end = s.answerOf(1, s.topic).HighWatermark
}

func (s *story) writeFiller() { s.produce(s.client, s.topic, evidence.FillerKey+"=1") }

// isCleanedOn reports whether a broker's cleaner has passed over the story, and has removed its
// tombstones and markers if their timer is short.
func (s *story) isCleanedOn(id int32) bool {
	checkpoints, _ := os.ReadFile(fmt.Sprintf("%s/data-%d/cleaner-offset-checkpoint", s.dir, id))
	_, rest, _ := strings.Cut(string(checkpoints), "\n"+s.topic+" 0 ")
	var cleaned int64
	_, err := fmt.Sscan(rest, &cleaned)
	return err == nil && cleaned >= s.end && (s.isControl || s.fullyCleaned(id, s.topic))
}
