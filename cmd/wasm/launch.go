//go:build !js && !builder

package main

import (
	"os"

	"highwater/publish/launch"
)

// start hands the flags over to this same command, compiled with builder.go in place of this file.
func start(options) error { return launch.RunBuilder(os.Args[1:]) }
