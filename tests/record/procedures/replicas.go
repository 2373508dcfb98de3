package main

import (
	"os"

	"github.com/twmb/franz-go/pkg/kadm"
)

// damage overwrites four bytes early in a replica's first segment, and returns that file's stem.
func (r *run) damage(id int32) string {
	const position = 200_000
	stem := r.logDir(id) + "/" + topic + "-0/00000000000000000000"
	file, err := os.OpenFile(stem+".log", os.O_WRONLY, 0)
	must(err)
	_, err = file.WriteAt([]byte("oops"), position)
	must(err)
	must(file.Close())
	r.note("Four bytes of broker %d's first segment are damaged.", id)
	return stem
}

// electPreferred makes the first replica the leader, as Kafka does every five minutes by default.
func (r *run) electPreferred() {
	var partitions kadm.TopicsSet
	for _, name := range r.topics() {
		partitions.Add(name, 0)
	}
	r.waitForPartitions("the preferred leader", func(p kadm.PartitionDetail) bool {
		_, err := r.admin.ElectLeaders(r.ctx, kadm.ElectPreferredReplica, partitions)
		return err == nil && p.Leader == 1
	})
	r.note("Broker 1, the preferred replica, is the leader.")
}

func (r *run) causeFault() {
	const threeSegments = 3000
	if r.situation == compacted {
		r.cleanAheadOfLeader()
	} else {
		r.createTopic(topic, nodeIDs, smallSegment)
		r.produce(threeSegments)
	}
	r.commitStart()
	r.startTraffic()
	holed := int32(1)
	if r.broken {
		holed = 2
	}
	r.stop(holed)
	must(os.Remove(r.damage(holed) + ".index"))
	r.note("That segment's index is removed, so the broker cuts it and keeps the later ones.")
	if r.situation == compacted {
		must(os.RemoveAll(r.logDir(holed) + "/" + controlTopic + "-0"))
		r.note("Its directory of topic %s is removed.", controlTopic)
	}
	r.start(holed)
	r.waitForFullISR()
	if r.situation != compacted {
		r.electPreferred()
	}
}

// rebuild does as the card says.
func (r *run) rebuild() {
	r.set("BROKER", 1, "REPLICAS", "1,2,3", "INTACT", "2,3")
	r.check("in-sync", isUnder("Isr", 2, 3))
	r.check("intact", all(matches(`-0: diverged`),
		lacks(`broker [23] returns nothing|missing on brokers? [23]`)))
	r.noteCheckpoints()
	r.step("remove")
	r.stepUntil("removed", matches(`"partitions":\[\]`))
	r.noteCheckpoints()
	r.step("add")
	r.waitForFullISR()
	r.prove("caught-up", isUnder("Isr", 1))
	r.prove("equal", isConsistent)
}
