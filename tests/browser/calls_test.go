//go:build full

package browser

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Every call to Chromium is made in this file, so that each has a deadline.

// inTime gives up on a call after a while. The tab stays usable.
func inTime[T any](ctx context.Context, limit time.Duration,
	ask func(context.Context) (T, error)) (T, error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	result, err := ask(ctx)
	if err != nil && ctx.Err() == context.DeadlineExceeded {
		err = fmt.Errorf("the browser has not answered in %v: %w", limit, err)
	}
	return result, err
}

// attach starts the browser or the tab of a context. That lives only as long as the context of its
// first call, so this call cannot have a shorter one.
func attach(ctx context.Context, end context.CancelFunc) error {
	defer time.AfterFunc(patience, end).Stop()
	return chromedp.Do(ctx)
}

// try runs an action that may fail.
func try[T any](p *tab, action chromedp.Action[T]) (T, error) {
	return inTime(p.ctx, p.patience,
		func(ctx context.Context) (T, error) { return chromedp.Run(ctx, action) })
}

// perform runs actions that must succeed.
func (p *tab) perform(steps ...chromedp.Action[chromedp.Void]) {
	p.t.Helper()
	_, err := try(p, chromedp.Steps(steps...))
	require.NoError(p.t, err)
}

// tryCall calls a command of the browser's own protocol.
func tryCall[P, R any](p *tab, command cdp.Command[P, R], params P) (R, error) {
	return inTime(p.ctx, p.patience,
		func(ctx context.Context) (R, error) { return chromedp.Call(ctx, command, params) })
}

// call is tryCall for a command that must succeed.
func call[P, R any](p *tab, command cdp.Command[P, R], params P) R {
	p.t.Helper()
	r, err := tryCall(p, command, params)
	require.NoError(p.t, err, command.Method)
	return r
}

// callBrowser is call for a command that is about no tab.
func callBrowser[R any](t testing.TB, command cdp.Command[cdp.Empty, R]) R {
	t.Helper()
	r, err := inTime(browser, patience, func(ctx context.Context) (R, error) {
		return chromedp.CallBrowser(ctx, command, cdp.Empty{})
	})
	require.NoError(t, err, command.Method)
	return r
}

func TestACallThatTheBrowserDoesNotAnswerFails(t *testing.T) {
	silent := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		<-t.Context().Done()
	}))
	t.Cleanup(silent.Close)
	p := newTab(t, setup{})
	p.patience = 100 * time.Millisecond
	_, err := try(p, chromedp.Evaluate[bool]("new Promise(() => {})", chromedp.EvalAwaitPromise))
	assert.ErrorIs(t, err, context.DeadlineExceeded)
	_, err = try(p, chromedp.Navigate(silent.URL))
	assert.ErrorIs(t, err, context.DeadlineExceeded)
}
