// Package browser has the tests of the page in a real Chromium: what a reader clicks, types,
// drags, hears and reads, with the site that the first command of the README serves.
//
// They need the build tag full. HIGHWATER_SITE=http://… uses a site that is served already.
package browser
