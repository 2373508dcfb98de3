// Package recovery draws what a broker goes by when it starts, and which of its files it reads.
package recovery
