//go:build full

package desktop

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestYourClusterByMouse(t *testing.T) {
	u := launch(t, Options{Lesson: "sandbox", Lang: "en"})
	u.click("Examples…", "Your cluster", "@more/Brokers", "@less/Zones", "Check this layout")
	assert.Contains(t, u.text(), "does not survive the loss of any zone")
	assert.Contains(t, u.text(), "orders-0 has 2 of its 3 in-sync replicas in zone a.")
	assert.Contains(t, u.text(), "Cure: add a replica on broker 4.")
	u.click("@cell/0/1")
	assert.Contains(t, u.session.History().Timeline.Journal().String(), "zone a down")

	u.click("Examples…", "Your cluster", "Change the layout")
	u.pasteText("\nTopic: t Partition: 0 Leader: 7 Replicas: 7,8")
	u.click("Check this layout")
	assert.Contains(t, u.text(), "Line 2: The field Isr is missing")
	u.os.chosen = tempFile(t, "topics.txt",
		"Topic: t Partition: 0 Leader: 7 Replicas: 7,8 Isr: 7,8")
	u.click("Open a file…", "@acks/1", "Check this layout")
	assert.Contains(t, u.text(), "With acks=1, this layout does not survive the loss of broker 7")
	u.click("Open in the sandbox")
	assert.Contains(t, u.session.History().Timeline.Journal().String(), "shown=(7, 8)")

	u.click("Add", "Topic", "3 partitions", "Replication factor 1")
	assert.Contains(t, u.session.History().Timeline.Journal().String(),
		"topic topic1 on=1 assignment=(b1, b2, b2)")
	u.click("Examples…", "Your cluster", "Change the layout", "The sandbox's cluster",
		"Check this layout")
	assert.Contains(t, u.text(), "topic1 1 replica")
}

func TestYourClusterCollectsEvidence(t *testing.T) {
	const quorumCommand = "kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --status"
	u := launch(t, Options{Lesson: "sandbox", Lang: "en"})
	u.click("Examples…", "Your cluster")
	u.pasteText("topic \"t\" with 1 partitions:\n" +
		"partition 0, leader 1, replicas: 1,2,3, isrs: 1,2,3")
	u.pasteText("1=a 2=b 3=c")
	u.pasteText("1=a 2=a 3=b") // replaces the racks
	u.click("Check this layout")
	assert.Contains(t, u.text(), "min.insync.replicas is 1 and the controllers have a third zone")
	u.click(quorumCommand)
	assert.Equal(t, quorumCommand, u.copied)

	u.pasteText("CurrentVoters: [1,2,3]")
	u.click("Check this layout")
	assert.Contains(t, u.text(), "the loss of zone a: the controllers lose their quorum")
}
