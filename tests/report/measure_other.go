//go:build !linux

package main

import (
	"errors"
	"time"
)

func measure([]string) (status int, cpu time.Duration, err error) {
	return 0, 0, errors.New("measuring CPU time needs Linux")
}
