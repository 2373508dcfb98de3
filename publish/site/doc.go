// Package site builds the web site, and serves it or writes it to a directory.
package site
