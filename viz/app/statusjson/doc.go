// Package statusjson writes a session's status as the page reads it: from the simulator, or from
// the recording of an example.
package statusjson

import "reflect"

// Append adds a status, or a report of the same kind, to dst.
func Append(dst []byte, status any) []byte { return appendJSON(dst, reflect.ValueOf(status)) }
