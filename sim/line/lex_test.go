package line

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// typedCommands have the signs that could be taken for those of the line around them.
var typedCommands = []string{
	"produce shop orders records=(a=1,b=2,  c=3)",
	"produce shop orders records=(a=f(1, 2), b=x;y)",
	`produce shop orders records=(a="x); y", b={"n": ";("})`,
	`produce shop orders key=a value="(;"`,
	"produce shop orders key=it's value=:)",
	"produce shop orders key=a value=:(",
	"kill b1) at=(end",
}

func TestATryCarriesItsTextAsItWasTyped(t *testing.T) {
	for _, text := range append([]string{"retention.ms=1,5 h", "records=(a=1"}, typedCommands...) {
		l, err := Parse("again do=(" + text + ") at=held")
		require.NoError(t, err, text)
		do, _ := l.Get("do")
		assert.Equal(t, text, do.Typed())
		assert.Equal(t, "held", l.Value("at"), text)
	}
}

func TestOnlyASemicolonBetweenCommandsSplitsThem(t *testing.T) {
	assert.Equal(t, typedCommands, Split(strings.Join(typedCommands, "; ")))
	assert.Equal(t, typedCommands, Split(strings.Join(typedCommands, ";")))
}
