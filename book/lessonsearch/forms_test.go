package lessonsearch

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlyAQueryForAToolLeadsToAForm(t *testing.T) {
	for query, kind := range map[string]string{
		"Your topic": "topic", "retention calculator": "topic", "калькулятор retention": "topic",
		"how to estimate disk usage": "topic", "check my producer config": "producer",
		"свой MirrorMaker 2": "mirror", "why is my topic not compacted?": "",
		"my producer sends duplicates": "", "retention": "",
	} {
		assert.Equal(t, kind, FormFor(query), query)
	}
}
