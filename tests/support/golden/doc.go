// Package golden compares generated text with a file, or writes the file if the test was run with
// -args -rewrite. The test's package defines that flag, or gets it from datadriven.
package golden
