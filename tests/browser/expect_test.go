//go:build full

package browser

import (
	"fmt"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// assertValue requires that a script comes to have a value. A page answers a click or a command in
// its own time, which on a busy machine is long.
func assertValue[T any](p *tab, want T, script string, about ...any) {
	p.t.Helper()
	read := chromedp.Evaluate[T](script, chromedp.EvalAwaitPromise)
	got, err := try(p, read)
	for end := time.Now().Add(patience); time.Now().Before(end); {
		if err == nil && assert.ObjectsAreEqual(want, got) {
			return
		}
		time.Sleep(50 * time.Millisecond)
		got, err = try(p, read)
	}
	require.NoError(p.t, err, script)
	assert.Equal(p.t, want, got, about...)
}

// assertStatus is assertValue for a field of the status.
func assertStatus[T any](p *tab, want T, field string, about ...any) {
	p.t.Helper()
	assertValue(p, want, "highwater.last."+field, about...)
}

func (p *tab) assertText(want, selector string, about ...any) {
	p.t.Helper()
	assertValue(p, want, fmt.Sprintf(`document.querySelector(%q).textContent`, selector), about...)
}

func (p *tab) assertVisible(selector string, about ...any) {
	p.t.Helper()
	assertValue(p, true, visibility(selector), about...)
}

func (p *tab) assertHidden(selector string, about ...any) {
	p.t.Helper()
	assertValue(p, false, visibility(selector), about...)
}

func visibility(selector string) string {
	return fmt.Sprintf(`!!document.querySelector(%q)?.checkVisibility()`, selector)
}
