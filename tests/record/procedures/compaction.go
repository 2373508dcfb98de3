package main

import (
	"fmt"
	"os"
	"regexp"
	"strconv"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
)

// controlTopic gets the same records, but broker 1 copies it again after losing its directory.
// Its deleted keys come back, which shows that the run can detect that.
const controlTopic = "control"

// overOneSegment is a number of records that rolls the active segment.
const overOneSegment = 1100

func (r *run) topics() []string {
	if r.situation == compacted {
		return []string{topic, controlTopic}
	}
	return []string{topic}
}

func (r *run) configure(name, value string) {
	responses, err := r.admin.AlterTopicConfigs(r.ctx,
		[]kadm.AlterConfig{{Name: name, Value: &value}}, r.topics()...)
	must(err)
	for _, response := range responses {
		must(response.Err)
	}
	r.note("The topics get %s=%s.", name, value)
}

// checkpoint is the offset up to which a broker takes a topic for clean, or 0.
func (r *run) checkpoint(id int32, name string) int {
	text, err := os.ReadFile(r.logDir(id) + "/cleaner-offset-checkpoint")
	must(err)
	found := regexp.MustCompile(`(?m)^` + name + ` 0 (\d+)$`).FindSubmatch(text)
	if found == nil {
		return 0
	}
	offset, err := strconv.Atoi(string(found[1]))
	must(err)
	return offset
}

func (r *run) noteCheckpoints() {
	if r.situation != compacted {
		return
	}
	for _, name := range r.topics() {
		r.write("cleaned %s: %d %d %d", name, r.checkpoint(1, name), r.checkpoint(2, name),
			r.checkpoint(3, name))
	}
}

func (r *run) awaitCleaning(beyond int, ids ...int32) {
	for _, name := range r.topics() {
		for _, id := range ids {
			r.waitFor(fmt.Sprint("the cleaner of broker ", id), func() bool {
				return r.checkpoint(id, name) > beyond
			})
		}
	}
	r.noteCheckpoints()
}

// cleanAheadOfLeader leaves tombstones between the leader's cleaner checkpoint and broker 1's.
// They are too few for the older replicas' dirty ratio, but a new replica cleans its whole log.
func (r *run) cleanAheadOfLeader() {
	const deletedKeys = 100
	var assignments kadm.AlterPartitionAssignmentsReq
	for _, name := range r.topics() {
		r.createTopic(name, []int32{2, 3}, smallSegment)
		assignments.Assign(name, 0, nodeIDs)
	}
	r.produce(4 * overOneSegment)
	r.configure("cleanup.policy", "compact")
	r.awaitCleaning(0, 2, 3)
	r.deleted = deletedKeys
	r.send(0, r.deleted, nil)
	lastTombstone := r.written + r.deleted - 1
	r.note("The first %d keys are deleted at offsets %d to %d.", r.deleted, r.written,
		lastTombstone)
	r.produce(overOneSegment)
	r.configure("min.cleanable.dirty.ratio", "1") // no pass may see half a copy
	_, err := r.admin.AlterPartitionAssignments(r.ctx, assignments)
	must(err)
	r.note("Broker 1 is added by reassignment.")
	r.waitForFullISR()
	r.configure("min.cleanable.dirty.ratio", "0.5")
	r.awaitCleaning(lastTombstone, 1)
}

// expireTombstones has one pass mark the tombstones, and two more run after their expiry.
func (r *run) expireTombstones() {
	const passes, retention = 3, 10 * time.Second
	r.configure("delete.retention.ms", fmt.Sprint(retention.Milliseconds()))
	r.configure("min.cleanable.dirty.ratio", "0.01")
	for range passes {
		r.produce(2 * overOneSegment)
		r.awaitCleaning(r.written-overOneSegment, nodeIDs...)
		time.Sleep(retention)
	}
}
