//go:build !js && builder

package main

import (
	"os"

	"highwater/publish/site"
)

func start(o options) error {
	return site.Run(site.Options{Log: os.Stdout, Addr: o.addr, Watch: o.watch, Out: o.out,
		URL: o.url, Precompress: true, MaxCompression: o.maxCompression})
}
