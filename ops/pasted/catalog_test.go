package pasted

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNoPatternIsHiddenByAnotherKind(t *testing.T) {
	r, value := NewReader(), regexp.MustCompile(`\{[a-z-]+\}`)
	for _, rule := range r.catalog.rules {
		line := strings.NewReplacer("{tp}", "orders-0", "*", " x ").Replace(rule.pattern)
		line = value.ReplaceAllString(line, "7")
		for indent := range stride {
			kind, _ := r.Classify(strings.Repeat(" ", indent) + line)
			if assert.NotNil(t, kind, line) {
				assert.Equal(t, rule.key, kind.Key, line)
			}
		}
	}
}

func TestNoOperationIsHiddenByAnother(t *testing.T) {
	r := NewReader()
	for _, operation := range r.catalog.operations {
		line := strings.ReplaceAll(operation.pattern, "*", " x ")
		assert.Equal(t, operation.key, r.Operation(line), line)
	}
}

func TestEveryKindSaysWhatToCheck(t *testing.T) {
	for _, k := range Kinds() {
		assert.NotEmpty(t, k.Causes, k.Key)
		assert.NotEmpty(t, k.Look, k.Key)
	}
}

func TestAnExceptionProvesOnlyWhatItSays(t *testing.T) {
	kind := loadCatalog().kind("directory-failed")
	for exception, cause := range map[string]string{
		"NoSuchFileException: /data/orders-0.1f-future":             "file-missing",
		"FileSystemException: /data/orders-0: File name too long":   "name-too-long",
		"FileSystemException: /data/.nfs1: Device or resource busy": "shared-volume",
		"этот файл занят другим процессом.":                         "file-in-use",
		"ClosedChannelException":                                    "",
	} {
		assert.Equal(t, cause, kind.ProvenCause(exception), exception)
	}
}
