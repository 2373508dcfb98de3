//go:build !unix

package savefile

const umask = 0
