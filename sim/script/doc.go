// Package script writes a timeline as the lines that play it again.
package script
