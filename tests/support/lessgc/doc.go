// Package lessgc makes a test program that imports it collect garbage less often. Package suite
// imports it too.
package lessgc
