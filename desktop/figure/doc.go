// Package figure plays one figure of an article in the window. It turns what the reader does into
// the session's commands, as web/embed/rules.js does on the site, and draws nothing itself.
package figure
