// Package markup reads the `code` and *emphasis* of captions and other texts.
// docs/reference/lesson-reference.md states the rule, and web/js/markup.js follows it in the page.
package markup
