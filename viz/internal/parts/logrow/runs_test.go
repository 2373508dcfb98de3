package logrow

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/view"
)

func TestRunsShareAColumn(t *testing.T) {
	runs := []view.Stretch{{From: 0, To: 4}, {From: 5, To: 7}}
	assert.Equal(t, "[{0 4} {4 5} {5 6} {6 7}]", fmt.Sprint(runColumns(runs, 7, 9)))
	assert.Equal(t, "[{0 2}]", fmt.Sprint(runColumns(runs, 2, 9)), "an unfinished run")
	assert.Equal(t, "[{0 6} {6 7}]", fmt.Sprint(runColumns(runs, 7, 2)), "the oldest give way")
}
