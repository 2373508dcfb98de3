//go:build full

package kafka

import (
	"fmt"
	"io/fs"
	"regexp"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/lesson"
	"highwater/internal/ending"
	"highwater/viz/i18n"
)

// copiedConfigs are those of the worked examples at the end of the book.
func (c *cluster) copiedConfigs() (configs []string) {
	var lessons []*lesson.Lesson
	for _, name := range assets.LessonNames() {
		text, err := fs.ReadFile(assets.Lessons(), name+".lesson")
		require.NoError(c.t, err)
		l, err := lesson.Parse(name, text)
		require.NoError(c.t, err)
		lessons = append(lessons, l)
	}
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(c.t, err)
	parts, err := ending.Parts(lessons)
	require.NoError(c.t, err)
	for _, part := range parts {
		summary, err := part.Summarize(part.Example(), texts, "en")
		require.NoError(c.t, err)
		configs = append(configs, summary.Configs)
	}
	return configs
}

// propertiesUnder returns the lines between a comment and the next.
func propertiesUnder(comment, configs string) string {
	_, rest, _ := strings.Cut(configs, "# "+comment+"\n")
	properties, _, _ := strings.Cut(rest, "#")
	return properties
}

// checkCopiedConfigs creates a topic with each set, and writes to it with Kafka's own producer.
func (c *cluster) checkCopiedConfigs() {
	var topics []string
	producer := ""
	for i, configs := range c.copiedConfigs() {
		producer += propertiesUnder("Producer", configs)
		if properties := propertiesUnder("Topic", configs); properties != "" {
			topics = append(topics, fmt.Sprint("shop-", i))
			c.create(1, "cleanup.policy=delete "+properties, topics[len(topics)-1])
		}
	}
	require.NotEmpty(c.t, topics)
	require.NotEmpty(c.t, producer)
	known := c.run(c.java("org.apache.kafka.clients.producer.ProducerConfig"))
	for _, name := range regexp.MustCompile(`(?m)^[^=\s]+`).FindAllString(producer, -1) {
		assert.True(c.t, strings.Contains(known, ">"+name+"<"), "the client would ignore %s", name)
	}
	for _, topic := range topics {
		assert.Contains(c.t, c.run(c.java("org.apache.kafka.tools.VerifiableProducer",
			"--bootstrap-server", c.addresses["PLAINTEXT"], "--topic", topic, "--max-messages", "1",
			"--producer.config", c.write("shop.properties", producer))), `"acked":1`)
	}
	deleted, err := c.admin.DeleteTopics(c.t.Context(), topics...)
	require.NoError(c.t, err)
	require.NoError(c.t, deleted.Error())
}
