package cache

import (
	"bytes"
	"crypto/sha256"
	"encoding/gob"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"
)

// Cache lets a build skip what an earlier one has made. It is safe for concurrent use, also by
// several processes. A nil Cache keeps nothing.
type Cache struct {
	dir string
	// program identifies the code that makes the entries, with all that it embeds.
	program      string
	reused, made atomic.Int64
	warn         func(error)
}

// Open returns the user's cache. A build works without one, so a failure is only a warning in log.
func Open(log io.Writer) *Cache {
	root, dirErr := os.UserCacheDir()
	program, programErr := programDigest()
	if err := errors.Join(dirErr, programErr); err != nil {
		warnOf(log, err)
		return nil
	}
	return At(filepath.Join(root, "highwater", "build"), program, log)
}

// At returns the cache in a directory, for the program with a digest.
func At(dir, program string, log io.Writer) *Cache {
	var once sync.Once
	warn := func(err error) { once.Do(func() { warnOf(log, err) }) }
	return &Cache{dir: dir, program: program, warn: warn}
}

func warnOf(log io.Writer, err error) {
	fmt.Fprintf(log, "warning: nothing is cached, so the next build will be as slow: %v\n", err)
}

var programDigest = sync.OnceValues(func() (string, error) {
	name, err := os.Executable()
	if err != nil {
		return "", err
	}
	file, err := os.Open(name)
	if err != nil {
		return "", err
	}
	defer file.Close()
	sum := sha256.New()
	_, err = io.Copy(sum, file)
	return hex.EncodeToString(sum.Sum(nil)), err
})

// Digest stands in a key for a large input.
func Digest[Text string | []byte](text Text) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:])
}

// Counts tells how many entries have been reused and made since the cache was opened.
func (c *Cache) Counts() (reused, made int) {
	if c == nil {
		return 0, 0
	}
	return int(c.reused.Load()), int(c.made.Load())
}

// Get returns what create has returned to this program for the same key, or else calls it. The key
// must hold all other inputs of create. Only exported fields count, in the key and in the value. An
// error is not kept.
func Get[V any](c *Cache, key any, create func() (V, error)) (V, error) {
	if c == nil {
		return create()
	}
	return GetShared(c, []any{c.program, key}, create)
}

// GetShared is Get for a value that outlives a change of the program. Its key must also identify
// the code that makes it.
func GetShared[V any](c *Cache, key any, create func() (V, error)) (value V, err error) {
	if c == nil {
		return create()
	}
	spelled, err := json.Marshal([]any{fmt.Sprintf("%T", value), key})
	if err != nil {
		return value, err
	}
	digest := Digest(spelled)
	file := filepath.Join(c.dir, digest[:2], digest[2:])
	if kept, isWhole := read[V](file); isWhole {
		c.reused.Add(1)
		return kept, nil
	}
	value, err = create()
	if err != nil {
		return value, err
	}
	c.made.Add(1)
	entry := bytes.NewBuffer(make([]byte, sha256.Size))
	if err := gob.NewEncoder(entry).Encode(value); err != nil {
		return value, err
	}
	if err := write(file, entry.Bytes()); err != nil {
		c.warn(err)
	}
	return value, nil
}

// An entry is the SHA-256 of its value, and then that value as a gob. Its time is that of its last
// use, to within usedEvery.
const usedEvery = time.Hour

func read[V any](file string) (value V, isWhole bool) {
	entry, err := os.ReadFile(file)
	if err != nil || len(entry) < sha256.Size {
		return value, false
	}
	body := entry[sha256.Size:]
	if sha256.Sum256(body) != [sha256.Size]byte(entry) {
		return value, false
	}
	if info, err := os.Stat(file); err == nil && time.Since(info.ModTime()) > usedEvery {
		_ = os.Chtimes(file, time.Time{}, time.Now()) // at worst it is trimmed too early
	}
	return value, gob.NewDecoder(bytes.NewReader(body)).Decode(&value) == nil
}

// write need not be atomic, because a reader notices a torn entry.
func write(file string, entry []byte) error {
	sum := sha256.Sum256(entry[sha256.Size:])
	copy(entry, sum[:])
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	return os.WriteFile(file, entry, 0o600)
}
