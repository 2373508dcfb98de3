package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCPUTimesAreListedFromTheTop(t *testing.T) {
	times := cpuTimes{}
	times.record(event{Package: "cheap", Output: fmt.Sprintf(cpuLine, 0.5)})
	times.record(event{Package: "costly", Output: fmt.Sprintf(cpuLine, 61.0)})
	times.record(event{Package: "unmeasured", Output: "PASS\n"})
	var out strings.Builder
	times.print(&out)
	require.Equal(t, []string{"   61.0s costly", "    0.5s cheap", "   61.5s all packages", ""},
		strings.Split(out.String(), "\n")[1:])
}
