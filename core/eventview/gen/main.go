package main

import (
	"fmt"
	"os"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run() error {
	table, err := os.ReadFile("views.txt")
	if err != nil {
		return err
	}
	files, err := parse(string(table))
	if err != nil {
		return err
	}
	for _, f := range files {
		source, err := f.source()
		if err != nil {
			return fmt.Errorf("%s: %w", f.name, err)
		}
		if err := os.WriteFile(f.name, source, 0o644); err != nil {
			return err
		}
	}
	return nil
}
