// Package main writes the views of package eventview from views.txt, in the current directory.
package main
