package lessonfile

import "syscall/js"

// nfc uses the browser's tables, which every reader would otherwise have to download.
func nfc(text string) string {
	return js.Global().Get("String").Get("prototype").Get("normalize").Call("call", text).String()
}
