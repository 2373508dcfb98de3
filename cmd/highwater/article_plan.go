package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"highwater/publish/article"
	"highwater/publish/savefile"
)

// planFlag refuses an empty name, which would publish the text without figures.
func planFlag(plan *string) func(string) error {
	return func(name string) error {
		if name == "" {
			return errors.New("expected the name of a plan, or a Markdown file")
		}
		*plan = name
		return nil
	}
}

// isRewritten reports whether -source names the article's own file.
func (in articleInput) isRewritten() bool {
	input, errOfInput := os.Stat(in.file)
	written, errOfCopy := os.Stat(in.sourceCopy)
	return errOfInput == nil && errOfCopy == nil && os.SameFile(input, written)
}

// checkSourceCopy refuses to replace a file that the author may have edited since it was written.
func (in articleInput) checkSourceCopy(doc *article.Document, published string) error {
	if in.sourceCopy == "" {
		return nil
	}
	copyPath, errOfCopy := filepath.Abs(in.sourceCopy)
	publishedPath, errOfPublished := filepath.Abs(published)
	if err := errors.Join(errOfCopy, errOfPublished); err != nil {
		return err
	}
	existing, err := os.Stat(in.sourceCopy)
	switch {
	case published != "" && copyPath == publishedPath:
		return fmt.Errorf("-source %s: -o writes that file too; choose another", in.sourceCopy)
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return err
	case in.isRewritten():
		return nil
	}
	if existing.Size() == int64(len(doc.Source())) {
		if text, err := os.ReadFile(in.sourceCopy); err != nil || bytes.Equal(text, doc.Source()) {
			return err
		}
	}
	return fmt.Errorf("-source %s exists and has another text; remove it, or choose another file",
		in.sourceCopy)
}

func (in articleInput) writeSourceCopy(doc *article.Document, log io.Writer) error {
	if in.sourceCopy == "" {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(in.sourceCopy), 0o755); err != nil {
		return err
	}
	if err := savefile.Write(in.sourceCopy, doc.Source(), 0o644); err != nil {
		return err
	}
	fmt.Fprintf(log, "wrote %s with the blocks (figures: %d)\n", in.sourceCopy, len(doc.Figures))
	return nil
}
