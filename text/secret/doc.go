// Package secret takes passwords, keys and the credentials of URLs out of a user's text. People
// paste a client's whole config, and that text goes on into links, drafts, pictures and posts.
//
// The simulator reads no secret, so removing one changes no result.
package secret
