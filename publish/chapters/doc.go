// Package chapters has only tests: of the chapters in web/articles. See testdata/README.md.
package chapters
