package main

import (
	"context"
	"errors"
	"fmt"

	"highwater/ops/diskclean"
	"highwater/ops/inspect"
)

// automaticMemory is how far `clean` raises its own limit if -memory is not given.
const automaticMemory = 1_000_000_000

// runWithinMemory runs the pass, with more than the default memory if the partition needs it.
func (c *cleaning) runWithinMemory(ctx context.Context, files []inspect.File,
	options diskclean.Options, pass func(*diskclean.Partition) error) error {
	err := diskclean.Run(ctx, files, options, pass)
	limit, refused := errors.AsType[*diskclean.LimitError](err)
	if !refused || c.memory != 0 {
		return err
	}
	if limit.Need > automaticMemory {
		limit.Limit = automaticMemory
		return limit
	}
	c.read = append(c.read, fmt.Sprintf("because of its %s, this partition takes about %d MB of "+
		"memory besides the offset map", limit.Cause, limit.Need/1e6+1))
	options.Memory = limit.Need
	return diskclean.Run(ctx, files, options, pass)
}
