//go:build full

package kafka

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"highwater/tests/support/child"
	"highwater/tests/support/testcert"
)

// patience bounds every wait. It is reached only when a test fails.
const patience = 5 * time.Minute

const password = "never-print-this"

var kafka3 = strings.HasPrefix(os.Getenv("HIGHWATER_KAFKA"), "3.")

var nodes = []int32{1, 2, 3}

// Clients without credentials are super users; all others need ACLs.
const serverProperties = `
process.roles=broker,controller
controller.listener.names=CONTROLLER
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,TLS:SSL,MTLS:SSL,\
  SASL:SASL_SSL
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:ANONYMOUS
ssl.keystore.type=PEM
ssl.keystore.location=broker.pem
ssl.truststore.type=PEM
ssl.truststore.location=ca.pem
ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/
listener.name.mtls.ssl.client.auth=required
sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512
listener.name.sasl.plain.sasl.jaas.config=\
  org.apache.kafka.common.security.plain.PlainLoginModule required user_auditor="` + password + `";
listener.name.sasl.scram-sha-256.sasl.jaas.config=\
  org.apache.kafka.common.security.scram.ScramLoginModule required;
listener.name.sasl.scram-sha-512.sasl.jaas.config=\
  org.apache.kafka.common.security.scram.ScramLoginModule required;
broker.session.timeout.ms=30000
broker.heartbeat.interval.ms=1000
initial.broker.registration.timeout.ms=300000
controller.quorum.election.timeout.ms=3000
controller.quorum.fetch.timeout.ms=15000
controller.quorum.request.timeout.ms=10000
replica.lag.time.max.ms=120000
auto.leader.rebalance.enable=false
offsets.topic.num.partitions=1
transaction.state.log.num.partitions=1
log.cleaner.backoff.ms=300
log.cleaner.dedupe.buffer.size=2000000
log.index.size.max.bytes=1048576
log.segment.delete.delay.ms=5000
log.initial.task.delay.ms=1000
log.retention.check.interval.ms=2000
num.network.threads=1
num.io.threads=2
`

type cluster struct {
	t         testing.TB
	dir, libs string
	ca        *testcert.Identity
	addresses map[string]string
	processes map[int32]*exec.Cmd
	client    *kgo.Client
	admin     *kadm.Client
	// properties returns a broker's configs that override serverProperties.
	properties func(id int32) string
}

// installKafka returns a cluster that can run Kafka's tools but has no brokers yet.
func installKafka(t testing.TB) *cluster {
	c := &cluster{t: t, dir: t.TempDir(), ca: testcert.New(t, "ca", nil),
		processes: map[int32]*exec.Cmd{}, properties: func(int32) string { return "" }}
	c.libs = strings.TrimSpace(c.run(child.Command("bash", "../tools/install", "kafka")))
	return c
}

func startCluster(t testing.TB) *cluster {
	c := installKafka(t)
	c.boot()
	return c
}

func (c *cluster) boot() {
	c.run(child.Command("go", "build", "-o", c.dir, "highwater/cmd/highwater"))
	c.startBrokers()
}

func (c *cluster) startBrokers() {
	t := c.t
	broker := testcert.New(t, "broker", c.ca)
	c.write("broker.pem", broker.KeyPEM+broker.CertPEM)
	c.write("ca.pem", c.ca.CertPEM)
	c.configure()
	t.Cleanup(c.shutDown)
	for _, id := range nodes {
		c.start(id)
	}
	c.client = c.connect()
	c.admin = kadm.NewClient(c.client)
	c.waitForISR(3)
}

// configure chooses ports below the ephemeral range, which stay free during a restart.
func (c *cluster) configure() {
	c.addresses = map[string]string{}
	listeners := map[int32][]string{}
	var voters []string
	port := 15000 + rand.IntN(15000)
	for _, id := range nodes {
		for _, name := range []string{"CONTROLLER", "PLAINTEXT", "TLS", "MTLS", "SASL"} {
			var address string
			c.waitFor("a free port", func(context.Context) bool {
				port++
				address = fmt.Sprint("127.0.0.1:", port)
				l, err := net.Listen("tcp", address)
				return err == nil && l.Close() == nil
			})
			c.addresses[name] = strings.TrimPrefix(c.addresses[name]+","+address, ",")
			listeners[id] = append(listeners[id], name+"://"+address)
			if name == "CONTROLLER" {
				voters = append(voters, fmt.Sprint(id, "@", address))
			}
		}
	}
	common := serverProperties
	if kafka3 {
		// Before transaction.version 2, a producer's last marker stays until its ID expires.
		common += "producer.id.expiration.ms=5000\nproducer.id.expiration.check.interval.ms=500\n"
	}
	for _, id := range nodes {
		file := c.write(fmt.Sprint(id, ".properties"), common+fmt.Sprintf(
			"node.id=%d\nlog.dirs=%s/data-%[1]d\nlisteners=%[3]s\ncontroller.quorum.voters=%s\n",
			id, c.dir, strings.Join(listeners[id], ","), strings.Join(voters, ","))+
			c.properties(id))
		c.run(c.java("kafka.tools.StorageTool", "format", "-t", "aGlnaHdhdGVyLWF1ZGl0IQ",
			"-c", file))
	}
}

// command makes a process that cannot outlive the test.
func (c *cluster) command(name string, args ...string) *exec.Cmd {
	cmd := child.Command(name, args...)
	cmd.Dir = c.dir
	return cmd
}

func (c *cluster) java(args ...string) *exec.Cmd {
	return c.command("java", append([]string{"-Xmx768m", "-XX:TieredStopAtLevel=1",
		"-XX:+UseSerialGC", "-Djava.io.tmpdir=" + c.dir, "-cp", c.libs + "/*"}, args...)...)
}

func (c *cluster) run(cmd *exec.Cmd) string {
	var errs strings.Builder
	cmd.Stderr = &errs
	out, err := cmd.Output()
	require.NoError(c.t, err, "%s\n%s%s", cmd, out, &errs)
	return string(out)
}

func (c *cluster) write(name, text string) string {
	path := filepath.Join(c.dir, name)
	require.NoError(c.t, os.WriteFile(path, []byte(text), 0o600))
	return path
}

func (c *cluster) start(id int32) {
	log, err := os.Create(fmt.Sprint(c.dir, "/", id, ".out"))
	require.NoError(c.t, err)
	defer log.Close()
	cmd := c.java("kafka.Kafka", fmt.Sprint(id, ".properties"))
	cmd.Stdout, cmd.Stderr = log, log
	require.NoError(c.t, cmd.Start())
	c.processes[id] = cmd
}

// stop performs a controlled shutdown.
func (c *cluster) stop(id int32) {
	cmd := c.processes[id]
	require.NoError(c.t, cmd.Process.Signal(syscall.SIGTERM))
	defer time.AfterFunc(patience, func() { cmd.Process.Kill() }).Stop()
	cmd.Wait()
	delete(c.processes, id)
}

func (c *cluster) shutDown() {
	for id, cmd := range c.processes {
		cmd.Process.Kill()
		cmd.Wait()
		log, _ := os.ReadFile(fmt.Sprint(c.dir, "/", id, ".out"))
		if c.t.Failed() {
			c.t.Logf("broker %d:\n%s", id, log[max(0, len(log)-2000):])
		}
	}
}

func (c *cluster) connect(options ...kgo.Opt) *kgo.Client {
	client, err := kgo.NewClient(append([]kgo.Opt{kgo.MetadataMinAge(100 * time.Millisecond),
		kgo.SeedBrokers(strings.Split(c.addresses["PLAINTEXT"], ",")...),
		kgo.RetryBackoffFn(func(int) time.Duration { return 200 * time.Millisecond }),
		kgo.RequestRetries(1000), kgo.UnknownTopicRetries(1000), kgo.RetryTimeout(patience),
		kgo.RecordDeliveryTimeout(patience), kgo.RequestTimeoutOverhead(time.Minute),
		kgo.ProducerBatchCompression(kgo.NoCompression())}, options...)...)
	require.NoError(c.t, err)
	c.t.Cleanup(client.Close)
	return client
}

func (c *cluster) waitFor(what string, done func(context.Context) bool) {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(c.t.Context(), patience)
	defer cancel()
	for !done(ctx) {
		require.NoError(c.t, ctx.Err(), "waiting for %s", what)
		time.Sleep(300 * time.Millisecond)
	}
}
