// Package suite tells a test which of the two suites it was built for.
//
// `go test ./...` builds the quick one, which needs only Go. The build tag full adds the test files
// that are slow or need other tools, and widens the samples of the tests that read Full.
package suite
