//go:build full

package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestLessonsQuery(t *testing.T) {
	status, out, _ := runWith("lessons", "ProducerFencedException")
	assert.Equal(t, exitOK, status)
	assert.Regexp(t, `(?s)^producer-fenced\s.*\ntransactions `, out)
	assert.Contains(t, out, "highwater run transactions -until fenced\n")

	_, out, _ = runWith("lessons", "зависшая", "транзакция")
	assert.Regexp(t, `^stuck-lso .*\p{Cyrillic}`, out)

	_, out, _ = runWith("lessons", "rack awareness")
	assert.Regexp(t, `^sandbox +Sandbox: Three zones\n[^?$]+\$.*run sandbox -variant zones\n`, out)

	status, out, _ = runWith("lessons", "kubernetes")
	assert.Equal(t, exitFailed, status)
	assert.Contains(t, out, "No lesson matches")

	status, _, errs := runWith("lessons", strings.Repeat("log ", 1000))
	assert.Equal(t, exitUsage, status)
	assert.Contains(t, errs, "more than 50 words")
}
