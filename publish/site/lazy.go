package site

import (
	"io"
	"path"
	"sync"
	"sync/atomic"
)

// lazyPart is a group of files that the server builds when it first needs one, and then keeps.
// It stands in the site under the names of its pages, or of its folder with a slash at the end. Its
// other files, whose names only a page can tell, are found once it is built.
type lazyPart struct {
	build func(site) error
	mu    sync.Mutex // held while it is built
	built atomic.Pointer[site]
}

// files builds the part if necessary. After an error, the next call tries again.
func (p *lazyPart) files() (site, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if built := p.built.Load(); built != nil {
		return *built, nil
	}
	files := site{}
	if err := p.build(files); err != nil {
		return nil, err
	}
	p.built.Store(&files)
	return files, nil
}

// schedule says when parts are built. With the zero value, a site is complete when its build ends.
type schedule struct {
	onRequest bool
	effort    effort // for what is built on request
}

func (c schedule) part(build func(site) error) *lazyPart {
	return &lazyPart{build: func(s site) error {
		if err := build(s); err != nil || c.effort == uncompressed {
			return err
		}
		return s.pack(c.effort, nil, newProgress(io.Discard))
	}}
}

// add runs build now, or when one of the named files is first asked for.
func (c schedule) add(s site, build func(site) error, names ...string) error {
	if !c.onRequest {
		return build(s)
	}
	later := &file{part: c.part(build)}
	for _, name := range names {
		s[name] = later
	}
	return nil
}

// find returns a file with its content, or nil if there is none.
func (s site) find(name string) (*file, error) {
	f := s[name]
	if f == nil {
		f = s[path.Dir(name)+"/"]
	}
	switch {
	case f == nil:
		return s.findInBuiltParts(name)
	case f.part != nil:
		files, err := f.part.files()
		if err != nil {
			return nil, err
		}
		return files.find(name)
	case f.render != nil:
		body, err := f.render()
		return &file{body: body, mime: f.mime}, err
	}
	return f, nil
}

func (s site) findInBuiltParts(name string) (*file, error) {
	for _, f := range s {
		if f.part == nil {
			continue
		}
		if built := f.part.built.Load(); built != nil && (*built)[name] != nil {
			return built.find(name)
		}
	}
	return nil, nil
}
