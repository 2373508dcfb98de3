//go:build !js

package lessonfile

import "golang.org/x/text/unicode/norm"

func nfc(text string) string { return norm.NFC.String(text) }
