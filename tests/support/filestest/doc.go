// Package filestest opens the files of a log for the tests of pictures.
package filestest
