//go:build js && wasm

// Command reader shows the reader's own files as a worker of the page runs it: it reads them in
// pieces, in a thread and a memory of its own, and answers with pictures. They go nowhere else.
package main

import (
	"archive/zip"
	"bufio"
	"errors"
	"io"
	"iter"
	"runtime/debug"
	"strings"
	"syscall/js"
	"time"

	"highwater/assets"
	"highwater/core/log"
	"highwater/ops/inspect"
	"highwater/ops/inspector"
	"highwater/ops/logdir"
	"highwater/viz/font"
	"highwater/viz/paint/svg"
)

// tellEvery is the time from one picture to the next while files are read.
const tellEvery = 150 * time.Millisecond

// memoryMax is where the collector begins to work harder: a page has 4 GB, and a partition of the
// size that can be planned takes half of them.
const memoryMax = 2560 << 20

func main() {
	debug.SetMemoryLimit(memoryMax)
	inbox := make(chan js.Value, 256)
	js.Global().Set("onmessage", js.FuncOf(func(_ js.Value, args []js.Value) any {
		if m := args[0].Get("data"); m.Get("kind").String() == "copied" {
			copyErrors <- m.Get("x").String()
		} else {
			inbox <- m
		}
		return nil
	}))
	post(map[string]any{"ready": true})
	var t teller
	for t.desk == nil { // the program waits for the files, not the reader for the program
		t.open(<-inbox)
	}
	for {
		t.tell()
		var tick <-chan time.Time
		if t.desk.Busy() {
			tick = time.After(tellEvery)
		}
		select {
		case m := <-inbox:
			t.take(m)
			for len(inbox) > 0 { // one picture answers all that has come
				t.take(<-inbox)
			}
		case <-tick:
		}
	}
}

// teller hands what the page says to the desk, and pictures back.
type teller struct {
	desk  *inspector.Desk
	w, h  float32
	shown int
}

func (t *teller) take(m js.Value) {
	switch rest := m.Get("x"); m.Get("kind").String() {
	case "open", "beside":
		t.open(m)
	case "size":
		t.w, t.h, t.shown = number(rest), number(m.Get("y")), -1
	case "key":
		t.desk.Key(rest.String())
	case "wheel":
		t.desk.Wheel(0, 0, 0, number(m.Get("y")))
	case "say":
		_ = t.desk.Do(rest.String()) // what was wrong with it stands in the picture
	default:
		t.desk.Pointer(number(rest), number(m.Get("y")), m.Get("kind").String())
	}
}

// tell posts the picture if it is another one.
func (t *teller) tell() {
	v := t.desk.Version()
	if v == t.shown {
		return
	}
	t.shown = v
	var out strings.Builder
	f := t.desk.Frame(t.w, t.h)
	if svg.Write(&out, f, svg.Options{Bare: true}) == nil {
		post(map[string]any{"svg": out.String(), "say": f.Say, "busy": t.desk.Busy()})
	}
}

// save packs files and hands them to the page piece by piece. The page lets the browser keep them,
// which does so on its disk if they are large.
func save(name string, each func(log.FileVisitor) error) error {
	out := bufio.NewWriterSize(pieces{}, pieceSize)
	z := zip.NewWriter(out)
	err := each(func(file string, modified int64, pieces iter.Seq[[]byte]) error {
		w, err := z.CreateHeader(&zip.FileHeader{Name: name + "/" + file,
			Modified: time.UnixMilli(modified)})
		for p := range pieces {
			if err == nil {
				_, err = w.Write(p)
			}
		}
		return err
	})
	if err := errors.Join(err, z.Close(), out.Flush()); err != nil {
		post(map[string]any{"saved": ""})
		return err
	}
	post(map[string]any{"saved": name + ".zip"})
	return nil
}

// copyErrors carries the page's answers to copyText, which are empty after a success.
var copyErrors = make(chan string, 1)

func copyText(text string) error {
	post(map[string]any{"copied": text})
	if failure := <-copyErrors; failure != "" {
		return errors.New(failure)
	}
	return nil
}

// pieceSize is how much of a file goes to the page at once.
const pieceSize = 4 << 20

// pieces sends what is written to the page.
type pieces struct{}

func (pieces) Write(p []byte) (int, error) {
	array := js.Global().Get("Uint8Array").New(len(p))
	js.CopyBytesToJS(array, p)
	post(map[string]any{"piece": array})
	return len(p), nil
}

func post(m map[string]any) { js.Global().Call("postMessage", m) }

func number(v js.Value) float32 { return float32(v.Float()) }

// pause gives the page a turn now and then while a long reading goes on.
func pause() func() {
	last := time.Now()
	return func() {
		if time.Since(last) > tellEvery/5 {
			time.Sleep(time.Millisecond)
			last = time.Now()
		}
	}
}

// open shows the files of a message: as further replicas if they are, or else in a new view.
func (t *teller) open(m js.Value) {
	options := inspector.Options{
		Texts: assets.Files(), Lang: m.Get("lang").String(), Theme: m.Get("theme").String(),
		Now: time.Now().UnixMilli(), Pause: pause(), Save: save,
		Clipboard: copyText,
	}
	t.w, t.h, t.shown = number(m.Get("w")), number(m.Get("h")), -1
	source, err := logdir.FromFiles(files(m.Get("list")))
	var desk *inspector.Desk
	if err == nil {
		if t.desk != nil && t.desk.AddReplicas(source.Dirs, m.Get("kind").String() == "beside") {
			return
		}
		desk, err = inspector.Browse(options, source.Dirs)
	}
	switch {
	case err != nil && t.desk != nil:
		t.desk.Reject(err)
	case err != nil:
		text := err.Error()
		if blank, failed := inspector.Browse(options, nil); failed == nil {
			text = font.Plain(blank.Reject(err))
		}
		post(map[string]any{"wrong": text})
	default:
		if t.desk != nil {
			t.desk.Close()
		}
		t.desk = desk
	}
}

// files converts [path, file] pairs. The file is null for a directory, or if it has vanished:
// reading its one byte then gives inspect.ErrGone. For a directory that could not be listed, it is
// the browser's error message.
func files(list js.Value) []inspect.File {
	reader := js.Global().Get("FileReaderSync").New()
	var all []inspect.File
	for i := range list.Length() {
		f := list.Index(i).Index(1)
		file := inspect.File{Name: list.Index(i).Index(0).String(), Data: blob{f, reader}, Size: 1}
		if f.Type() == js.TypeString {
			file.Fault = f.String()
		} else if !f.IsNull() {
			file.Size = int64(f.Get("size").Float())
			file.Modified = int64(f.Get("lastModified").Float())
		}
		all = append(all, file)
	}
	return all
}

// blob is a file of the browser. Only the pieces that are asked for come into memory.
type blob struct{ file, reader js.Value }

// ReadAt reads a piece. The browser throws when the file has changed or gone meanwhile.
func (b blob) ReadAt(p []byte, at int64) (n int, err error) {
	defer func() {
		if recover() != nil {
			err = inspect.ErrGone
		}
	}()
	piece := b.file.Call("slice", float64(at), float64(at+int64(len(p))))
	bytes := b.reader.Call("readAsArrayBuffer", piece)
	if n = js.CopyBytesToGo(p, js.Global().Get("Uint8Array").New(bytes)); n < len(p) {
		return n, io.EOF
	}
	return n, nil
}
