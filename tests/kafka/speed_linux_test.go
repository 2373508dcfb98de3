//go:build full

package kafka

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"
)

const noCleaning = "min.compaction.lag.ms=86400000"

// BenchmarkSpeed alternates the audit and Kafka's own tool on 200 MB per replica.
func BenchmarkSpeed(b *testing.B) {
	c := startCluster(b)
	c.create(1, noCleaning, "small")
	c.fill("small", 200_000)
	for range 5 {
		c.measureAudit("small")
		c.measureVerificationTool("small", 200_000)
	}
}

// BenchmarkMemory needs about 15 GB of disk space.
func BenchmarkMemory(b *testing.B) {
	c := startCluster(b)
	c.create(1, noCleaning+" segment.bytes=100000000 min.cleanable.dirty.ratio=0.01", "large")
	c.fill("large", 2_000_000)
	for range 2 { // The first reader may find the page cache cold.
		c.measureAudit("large")
		c.measureVerificationTool("large", 2_000_000)
	}

	// Compact two replicas only, so that the audit has to compare a million keys.
	for _, id := range nodes {
		c.stop(id)
		file := fmt.Sprint(id, ".properties")
		text, err := os.ReadFile(c.dir + "/" + file)
		require.NoError(b, err)
		c.write(file, fmt.Sprintf("%slog.cleaner.dedupe.buffer.size=64000000\n"+
			"log.cleaner.enable=%t\n", text, id != 3))
		c.start(id)
		c.waitForISR(3)
	}
	c.set("min.compaction.lag.ms", "0", "large")
	for _, id := range nodes[:2] {
		c.waitFor("compaction", func(context.Context) bool {
			text, _ := os.ReadFile(fmt.Sprint(c.dir, "/data-", id, "/cleaner-offset-checkpoint"))
			return strings.Contains(string(text), "large")
		})
	}
	c.measureAudit("large")

	c.create(1000, noCleaning, "wide")
	c.fill("wide", 200_000)
	c.measureAudit("wide")
}

// fill writes records of 1 kB with up to a million distinct keys.
func (c *cluster) fill(topic string, records int) {
	value := []byte(strings.Repeat("0123456789", 100))
	client := c.connect(kgo.ProducerBatchMaxBytes(128<<10), kgo.MaxBufferedRecords(2000))
	for i := range records {
		r := &kgo.Record{Topic: topic, Key: fmt.Append(nil, i%1_000_000), Value: value}
		client.Produce(c.t.Context(), r,
			func(_ *kgo.Record, err error) { assert.NoError(c.t, err) })
	}
	require.NoError(c.t, client.Flush(c.t.Context()))
	c.waitForISR(3)
}

func (c *cluster) measureAudit(topic string) {
	cmd := c.command("./highwater", "audit", "-bootstrap-server", c.addresses["PLAINTEXT"],
		"-rate", "0", "-topic", topic)
	began := time.Now()
	lines := strings.Split(strings.TrimSpace(c.run(cmd)), "\n")
	assert.Less(c.t, printUsage("audit "+topic+": "+lines[len(lines)-1], cmd, began), 256.0)
}

// measureVerificationTool kills the tool at the end of the log, since it never exits.
func (c *cluster) measureVerificationTool(topic string, end int) {
	cmd := c.command("java", "-cp", c.libs+"/*", "org.apache.kafka.tools.ReplicaVerificationTool",
		"--broker-list", c.addresses["PLAINTEXT"], "--topics-include", topic, "--time", "-2",
		"--report-interval-ms", "0", "--max-wait-ms", "10")
	out, err := cmd.StdoutPipe()
	require.NoError(c.t, err)
	began := time.Now()
	require.NoError(c.t, cmd.Start())
	defer time.AfterFunc(patience, func() { cmd.Process.Kill() }).Stop()
	finished := false
	for lines := bufio.NewScanner(out); !finished && lines.Scan(); {
		finished = strings.Contains(lines.Text(), fmt.Sprintf("at offset %d ", end))
	}
	cmd.Process.Kill()
	cmd.Wait()
	require.True(c.t, finished)
	printUsage("ReplicaVerificationTool "+topic, cmd, began)
}

func printUsage(name string, cmd *exec.Cmd, began time.Time) (peakMB float64) {
	state := cmd.ProcessState
	peakMB = float64(state.SysUsage().(*syscall.Rusage).Maxrss) * 1024 / 1e6
	load, _ := os.ReadFile("/proc/loadavg")
	fmt.Printf("wall %5.2f s, CPU %5.2f s, peak %3.0f MB, load %.4s  %s\n",
		time.Since(began).Seconds(), (state.UserTime() + state.SystemTime()).Seconds(), peakMB,
		load, name)
	return peakMB
}
