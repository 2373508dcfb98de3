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
	"highwater/book/ending"
	"highwater/book/lesson"
	"highwater/text/i18n"
)

// copiedConfigs are those of the worked examples at the end of the book.
func (c *cluster) copiedConfigs() (configs []ending.Block) {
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
		configs = append(configs, summary.Configs...)
	}
	return configs
}

// settingsOf returns the lines that are no comments.
func settingsOf(block ending.Block) []string {
	return regexp.MustCompile(`(?m)^[^#\n].*`).FindAllString(block.Text, -1)
}

// checkCopiedConfigs gives each block to the part of Kafka that it is for.
func (c *cluster) checkCopiedConfigs() {
	blocks := map[string][]ending.Block{}
	for _, block := range c.copiedConfigs() {
		blocks[block.Scope] = append(blocks[block.Scope], block)
	}
	var topics []string
	for i, block := range blocks["topic"] {
		topics = append(topics, fmt.Sprint("shop-", i))
		c.create(1, "cleanup.policy=delete "+strings.Join(settingsOf(block), " "), topics[i])
	}
	require.NotEmpty(c.t, topics)
	c.checkNames("producer.ProducerConfig", blocks["producer"])
	c.checkNames("consumer.ConsumerConfig", blocks["consumer"])
	for _, block := range blocks["producer"] {
		assert.Contains(c.t, c.run(c.java("org.apache.kafka.tools.VerifiableProducer",
			"--bootstrap-server", c.addresses["PLAINTEXT"], "--topic", topics[0], "--max-messages",
			"1", "--producer.config", c.write("shop.properties", block.Text))), `"acked":1`)
	}
	deleted, err := c.admin.DeleteTopics(c.t.Context(), topics...)
	require.NoError(c.t, err)
	require.NoError(c.t, deleted.Error())
}

func (c *cluster) checkNames(class string, blocks []ending.Block) {
	require.NotEmpty(c.t, blocks)
	known := c.run(c.java("org.apache.kafka.clients." + class))
	for _, block := range blocks {
		for _, setting := range settingsOf(block) {
			name, _, _ := strings.Cut(setting, "=")
			assert.True(c.t, strings.Contains(known, ">"+name+"<"), "%s lacks %s", class, name)
		}
	}
}
