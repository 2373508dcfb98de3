// Package essays has only tests: of the numbers in web/articles. See testdata/README.md.
package essays
