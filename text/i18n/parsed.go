package i18n

import "sync"

// latest has the files that were parsed last. Many parts of a program read the same few, and Texts
// never change.
var latest struct {
	sync.Mutex
	files [4]parsedFile
	next  int
}

type parsedFile struct {
	src   string
	texts *Texts
}

// Parse reads a file of texts. An error tells the line and what would be right.
func Parse(src string) (*Texts, error) {
	latest.Lock()
	defer latest.Unlock()
	for _, file := range latest.files {
		if file.texts != nil && file.src == src {
			return file.texts, nil
		}
	}
	texts, err := parseFile(src)
	if err == nil {
		latest.files[latest.next] = parsedFile{src: src, texts: texts}
		latest.next = (latest.next + 1) % len(latest.files)
	}
	return texts, err
}
