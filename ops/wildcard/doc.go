// Package wildcard expands * and ? in paths, which Windows shells leave to the program.
package wildcard
