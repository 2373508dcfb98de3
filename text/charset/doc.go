// Package charset reads text as editors and shells save it: UTF-8 or UTF-16 of either byte order,
// with or without a byte order mark. It uses only the standard library, because book/lesson does.
// It also shortens a text without splitting a letter.
package charset
