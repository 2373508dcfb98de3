// Package secret takes passwords, keys and the credentials of URLs out of a user's text. People
// paste a client's whole config, and that text goes on into links, drafts, pictures and posts.
//
// Remove hides what it recognises as a secret. RemoveFromPaste and RemoveFromArguments go on to
// hide every value that is not known to be harmless, and Quote does so for a message.
package secret
