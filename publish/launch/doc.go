// Package launch finds the checkout, and compiles and starts the program that builds the site.
//
// `go run` prints nothing until it has compiled a program, and the site's builder has the whole
// simulator in it. So cmd/wasm at first links only this package, which can say what is going on.
// It must import nothing that is slow to compile.
package launch
