//go:build full

package kafka

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/ending"
)

// checkCopiedPromises runs two blocks of the book's ending, each also without its key setting.
func (c *cluster) checkCopiedPromises() {
	blocks := c.copiedConfigs()
	named := func(name string) ending.Block {
		at := slices.IndexFunc(blocks, func(b ending.Block) bool { return b.Name == name })
		require.GreaterOrEqual(c.t, at, 0, name)
		return blocks[at]
	}
	c.checkFailedBill(named("billing"))
	c.checkErasure(named("accounts"))
}

// checkFailedBill closes Kafka's own consumer after three of ten orders.
func (c *cluster) checkFailedBill(block ending.Block) {
	const topic, orders, billed = "ten-orders", 10, 3
	c.createOn([]int32{1}, topic, "")
	for i := range orders {
		c.produce(c.client, topic, fmt.Sprint("alice=#", i))
	}
	program, err := filepath.Abs("testdata/Billing.java")
	require.NoError(c.t, err)
	c.run(c.java(program, c.addresses["PLAINTEXT"], topic, c.write("copied.properties", block.Text),
		c.write("auto.properties", block.Text+"group.id=auto\nenable.auto.commit=true\n")))
	for group, want := range map[string]int64{"billing": billed, "auto": orders} {
		offsets, err := c.admin.FetchOffsets(c.t.Context(), group)
		require.NoError(c.t, err)
		assert.Equal(c.t, want, offsets[topic][0].At, group)
	}
}

// scaledDay is how long a day of the erasure lasts.
const scaledDay = 4 * time.Second

// scaled shortens the times among some settings.
func (c *cluster) scaled(settings []string) (text string) {
	for _, setting := range settings {
		if name, value, _ := strings.Cut(setting, "="); strings.HasSuffix(name, ".ms") {
			ms, err := strconv.ParseInt(value, 10, 64)
			require.NoError(c.t, err)
			setting = fmt.Sprint(name, "=", ms/int64(24*time.Hour/scaledDay))
		}
		text += setting + " "
	}
	return text
}

// checkErasure writes every six hours, and stops before the deadline. A pass needs a write, so the
// name goes by then or never. The days are counted in writes, and a slow cleaner is waited for.
func (c *cluster) checkErasure(block ending.Block) {
	const copied, unbounded, writesPerDay, deadline = "erased", "kept", 4, 5
	settings := settingsOf(block)
	c.createOn([]int32{1}, copied, c.scaled(settings))
	c.createOn([]int32{1}, unbounded, c.scaled(slices.DeleteFunc(settings,
		func(s string) bool { return strings.HasPrefix(s, "max.compaction.lag.ms=") })))
	write := func(text string) {
		c.produce(c.client, copied, text)
		c.produce(c.client, unbounded, text)
	}
	write("alice=her-balance")
	write("alice")
	for i := range deadline*writesPerDay - 1 {
		time.Sleep(scaledDay / writesPerDay)
		write(fmt.Sprint("bob=", i))
		c.waitFor("the first pass",
			func(context.Context) bool { return !c.mayHold(copied, "her-balance") })
	}
	c.waitFor("the name to go", func(context.Context) bool { return !c.mayHold(copied, "alice") })
	assert.True(c.t, c.mayHold(unbounded, "her-balance"), "without max.compaction.lag.ms")
}

// mayHold reports whether broker 1 has a text in a topic's segments, or is just replacing one.
func (c *cluster) mayHold(topic, text string) bool {
	files, _ := filepath.Glob(fmt.Sprintf("%s/data-1/%s-0/*.log*", c.dir, topic))
	require.NotEmpty(c.t, files)
	return slices.ContainsFunc(files, func(file string) bool {
		data, err := os.ReadFile(file)
		return !strings.HasSuffix(file, ".deleted") &&
			(err != nil || bytes.Contains(data, []byte(text)))
	})
}
