//go:build js && wasm

package main

import (
	"syscall/js"

	"highwater/assets"
)

// awaitsContent reports whether a command or a link must wait for the other lessons and languages.
// The page then downloads them, and calls complete before again.
func (b *bridge) awaitsContent(input string, again func()) bool {
	if !b.isPartial || !b.session.LeadsBeyond(input) {
		return false
	}
	b.host.Call("completeContent", once(again))
	return true
}

// complete takes all lessons and texts. It returns an error in words, or nothing.
func (b *bridge) complete(_ js.Value, args []js.Value) any {
	b.sources, assets.Texts, b.isPartial = lessons(args[0]), args[1].String(), false
	if err := b.session.Complete(b.sources, assets.Texts); err != nil {
		return err.Error()
	}
	return nil
}
