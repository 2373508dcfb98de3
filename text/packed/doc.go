// Package packed writes a text of commands so that the fragment of an address can hold it.
package packed
