// Package migrate is the one door for old data: it turns a form that an earlier release stored into
// today's, when it is opened. No code behind it knows one of our versions.
package migrate
