package site

import (
	"errors"
	"fmt"
	"path"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

// webFiles are scripts and style sheets by their paths under web/, including the generated ones.
type webFiles map[string]string

// add puts files into a directory.
func (w webFiles) add(dir string, files map[string]string) {
	for name, text := range files {
		w[path.Join(dir, name)] = text
	}
}

// oldestBrowsers are the minimum that docs/publishing.md states. Firefox needs its version for
// :has(), and the others for the scripting media query and URL.canParse.
var oldestBrowsers = []api.Engine{{Name: api.EngineChrome, Version: "120"},
	{Name: api.EngineFirefox, Version: "121"}, {Name: api.EngineSafari, Version: "17"}}

// join returns an entry with all that it imports, minified. A script comes out as a classic one,
// which also runs as a module. Fonts has the hashed names of those that a style sheet may name.
func (w webFiles) join(entry string, fonts map[string]string, charset api.Charset) ([]byte, error) {
	result := api.Build(api.BuildOptions{
		EntryPoints:       []string{entry},
		Bundle:            true,
		Format:            api.FormatIIFE,
		Banner:            map[string]string{"js": `"use strict";`},
		Engines:           oldestBrowsers,
		Charset:           charset,
		MinifyWhitespace:  true,
		MinifyIdentifiers: true,
		MinifySyntax:      true,
		LogLevel:          api.LogLevelSilent,
		Plugins:           []api.Plugin{w.plugin(fonts)},
	})
	var problems []error
	for _, m := range append(result.Errors, result.Warnings...) { // CSS syntax errors only warn
		if at := m.Location; at != nil {
			file := strings.TrimPrefix(at.File, webNamespace+":")
			m.Text = fmt.Sprintf("web/%s:%d: %s", file, at.Line, m.Text)
		}
		problems = append(problems, errors.New(m.Text))
	}
	if len(problems) > 0 {
		return nil, errors.Join(problems...)
	}
	return result.OutputFiles[0].Contents, nil
}

// webNamespace keeps esbuild from looking for files on the disk.
const webNamespace = "web"

func (w webFiles) plugin(fonts map[string]string) api.Plugin {
	resolve := func(args api.OnResolveArgs) (api.OnResolveResult, error) {
		name := path.Join(path.Dir(args.Importer), args.Path)
		if _, found := w[name]; found {
			return api.OnResolveResult{Path: name, Namespace: webNamespace}, nil
		}
		if font := fonts[path.Base(name)]; font != "" { // it lies beside the style sheet
			return api.OnResolveResult{Path: font, External: true}, nil
		}
		return api.OnResolveResult{}, fmt.Errorf("web/%s does not exist", name)
	}
	load := func(args api.OnLoadArgs) (api.OnLoadResult, error) {
		file := api.OnLoadResult{Contents: new(w[args.Path]), Loader: api.LoaderJS}
		if path.Ext(args.Path) == ".css" {
			file.Loader = api.LoaderCSS
		}
		return file, nil
	}
	return api.Plugin{Name: webNamespace, Setup: func(build api.PluginBuild) {
		build.OnResolve(api.OnResolveOptions{Filter: ".*"}, resolve)
		build.OnLoad(api.OnLoadOptions{Filter: ".*"}, load)
	}}
}
