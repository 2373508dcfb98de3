package migrate_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/book/link"
	"highwater/book/migrate"
)

func TestOlderLinksOfTheBox(t *testing.T) {
	for stored, today := range map[string]string{
		"#ask=gone-early,order&symptom=skipped": "#ask=lost,order&symptom=lost",
		"#symptom=outage&likely=a":              "#symptom=outage&cause=a",
		"#symptom=outage&likely=a&cause=b":      "#symptom=outage&cause=b",
		"#setup=log&values=skipped,likely:dns":  "#setup=log&values=skipped,likely:dns",
	} {
		assert.Equal(t, today, migrate.BoxLink(link.MustParse(stored)).Readable())
	}
}
