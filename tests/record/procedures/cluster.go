package main

import (
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

const clusterID = "aGlnaHdhdGVyLXRyaWFscw"

// serverProperties shorten the waits, and save resources. They change no rule for data.
const serverProperties = `controller.listener.names=CONTROLLER
inter.broker.listener.name=BROKER
replica.lag.time.max.ms=20000
replica.fetch.wait.max.ms=3000
metadata.max.idle.interval.ms=5000
broker.heartbeat.interval.ms=3000
broker.session.timeout.ms=18000
initial.broker.registration.timeout.ms=600000
controller.quorum.election.timeout.ms=4000
controller.quorum.fetch.timeout.ms=20000
controller.quorum.request.timeout.ms=10000
auto.leader.rebalance.enable=false
offsets.topic.num.partitions=1
transaction.state.log.num.partitions=1
log.cleaner.dedupe.buffer.size=2000000
log.initial.task.delay.ms=1000
log.retention.check.interval.ms=2000
log.flush.offset.checkpoint.interval.ms=10000
num.network.threads=1
num.io.threads=2
`

// nodeScript starts and stops the nodes.
const nodeScript = `#!/bin/bash
cd "$(dirname "$0")" || exit
running() { [ -f "$1.pid" ] && ps -o stat= -p "$(cat "$1.pid")" | grep -qv Z; }
case $1 in
start)
	running "$2" && exit
	%s/kafka-server-start.sh "$2.properties" >>"$2.log" 2>&1 </dev/null &
	echo $! >"$2.pid"
	;;
stop | kill)
	running "$2" || exit 0
	if [ "$1" = stop ]; then kill "$(cat "$2.pid")"; else kill -9 "$(cat "$2.pid")"; fi
	while running "$2"; do sleep 0.2; done
	rm "$2.pid"
	;;
esac
`

// Each node is both a broker and a controller.
var nodeIDs = []int32{1, 2, 3}

type node struct{ address, quorumAddress string }

type cluster struct {
	traffic *traffic
	nodes   map[int32]node
	clients []*kgo.Client
	admin   *kadm.Client
}

func (r *run) config(id int32) string { return fmt.Sprintf("%s/%d.properties", r.dir, id) }
func (r *run) logDir(id int32) string { return fmt.Sprintf("%s/data-%d", r.dir, id) }

// givenOut has the addresses of all runs, whose nodes may not be listening at the moment.
var givenOut sync.Map

// freeAddress is below the ephemeral range, so that it stays free during a restart.
func freeAddress() string {
	const first, count = 10000, 20000
	for {
		address := fmt.Sprint("127.0.0.1:", first+rand.IntN(count))
		if _, taken := givenOut.LoadOrStore(address, true); taken {
			continue
		}
		if listener, err := net.Listen("tcp", address); err == nil {
			must(listener.Close())
			return address
		}
	}
}

func (r *run) boot() {
	r.nodes = map[int32]node{}
	for _, id := range nodeIDs {
		r.nodes[id] = node{address: freeAddress(), quorumAddress: freeAddress()}
	}
	script := fmt.Appendf(nil, nodeScript, r.tools.dir)
	must(os.WriteFile(filepath.Join(r.dir, "node"), script, 0o755))
	for _, id := range nodeIDs {
		must(os.WriteFile(r.config(id), []byte(r.nodeProperties(id)), 0o644))
		r.do("kafka-storage.sh format --cluster-id %s --config %s", clusterID, r.config(id))
	}
	r.note("Three nodes have both roles, a login, ACLs and min.insync.replicas=2.")
	r.start(nodeIDs...)
	r.admin = kadm.NewClient(r.connect())
	r.createLogins()
	r.createTopic(offsetsTopic, nodeIDs, "cleanup.policy=compact")
	r.createTopic(transactionsTopic, nodeIDs, "cleanup.policy=compact")
	r.set("BOOTSTRAP", r.nodes[1].address, "TOPIC", topic, "PARTITION", 0,
		"BACKUP", r.dir+"/backup")
}

func (r *run) nodeProperties(id int32) string {
	var voters []string
	for _, voter := range nodeIDs {
		voters = append(voters, fmt.Sprint(voter, "@", r.nodes[voter].quorumAddress))
	}
	return fmt.Sprintf("process.roles=broker,controller\nmin.insync.replicas=2\nnode.id=%d\n"+
		"log.dirs=%s\nlisteners=BROKER://%s,CONTROLLER://%s\ncontroller.quorum.voters=%s\n%s",
		id, r.logDir(id), r.nodes[id].address, r.nodes[id].quorumAddress,
		strings.Join(voters, ","), serverProperties+securityProperties())
}

// start returns when the nodes serve clients.
func (r *run) start(ids ...int32) {
	for _, id := range ids {
		r.note("Node %d starts.", id)
		r.do("./node start %d", id)
	}
	for _, id := range ids {
		r.waitForBroker(id)
	}
}

// stop shuts a node down cleanly.
func (r *run) stop(id int32) {
	r.note("Node %d shuts down.", id)
	r.do("./node stop %d", id)
}

// shutDown works after an interrupt too.
func (r *run) shutDown() {
	if r.traffic != nil {
		r.traffic.stop()
	}
	for _, client := range r.clients {
		client.Close()
	}
	for id := range r.nodes {
		stop := exec.Command(filepath.Join(r.dir, "node"), "kill", fmt.Sprint(id))
		if out, err := stop.CombinedOutput(); err != nil {
			fmt.Fprintf(os.Stderr, "node %d may still run: %v: %s\n", id, err, out)
		}
	}
}
