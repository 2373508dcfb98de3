// Package vectortest applies changes as the page's script does, for tests.
package vectortest
