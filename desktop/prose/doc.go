// Package prose sets the paragraphs of an article in the window: styles, links, and terms that wear
// the glyph and the colour of their object.
package prose
