package article

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestARealSecretInTheAuthorsTextIsWarnedOf(t *testing.T) {
	const post = "Open https://bob:hunter2@registry.\n\n" +
		"```properties\nssl.key.password=<password>\nssl.keystore.password=hunter2\n" +
		"sasl.password=${VAR}\nssl.truststore.password=***\n```\n\n" +
		"```highwater\ncluster\nproducer shop ssl.key.password=hunter2\n```\n"
	d, err := checked(t, post, "")
	require.NoError(t, err)
	var places []string
	for _, warning := range d.Warnings() {
		assert.NotContains(t, warning, "hunter2")
		place, _, found := strings.Cut(warning, ": this line seems to hold a real secret")
		if found {
			places = append(places, place)
		}
	}
	assert.Equal(t, []string{"post.md:1", "post.md:5"}, places)
}
