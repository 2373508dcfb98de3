//go:build !unix

package logdir

func brokerHoldsLock(string) bool { return false }

// pinLimit is zero because on Windows a broker cannot rename a file that is open here.
func pinLimit() int64 { return 0 }
