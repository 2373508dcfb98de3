package site

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/evanw/esbuild/pkg/api"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// theCheckout is this repository, seen from this folder.
func theCheckout(t testing.TB) checkout {
	t.Helper()
	place, err := findCheckout()
	require.NoError(t, err)
	return place
}

const testAddress = "https://example.org/highwater/"

var stubModules = modules{loader: []byte("loader"), program: []byte(wasmHeader + "canvas"),
	svgProgram: []byte(wasmHeader + "svg"), finder: []byte(wasmHeader), reader: []byte(wasmHeader),
	exporter: []byte(wasmHeader), boxProgram: []byte(wasmHeader)}

// redpandaArticle is the only address outside the site that a page links to.
const redpandaArticle = "https://www.redpanda.com/blog/kafka-log-compaction-bug-fix-streaming"

// forbiddenInPages has patterns that begin with a literal, which makes them many times faster.
var forbiddenInPages = []struct {
	what        string
	pattern     *regexp.Regexp
	unlessAfter byte
}{
	{what: "a key instead of a text", pattern: regexp.MustCompile(`page\.[a-z]`), unlessAfter: '/'},
	{what: "a style", pattern: regexp.MustCompile(`<style`)},
	{what: "a style", pattern: regexp.MustCompile(` style="`)},
	{what: "a script", pattern: regexp.MustCompile(`<script(?: [^>]*)?>[^<]`)},
	{what: "a script", pattern: regexp.MustCompile(` on[a-z]+="`)},
}

var reference = regexp.MustCompile(`(?:href|src|srcset|data-program)="([^"]*)"`)

// kafkaManualLink begins a link to the place where Kafka documents a repair.
var kafkaManualLink = regexp.MustCompile(`^href="https://(kafka|cwiki)\.apache\.org/`)

func checkPages(t *testing.T, s site) (pages int) {
	for name, f := range s {
		if !strings.HasSuffix(name, ".html") {
			continue
		}
		pages++
		for _, m := range reference.FindAllStringSubmatch(string(f.body), -1) {
			ref, _, _ := strings.Cut(m[1], "#")
			cites := strings.Contains(name, "/articles/") && ref == redpandaArticle ||
				strings.Contains(name, "/procedures/") && kafkaManualLink.MatchString(m[0])
			if ref == "" || strings.HasPrefix(ref, "data:") || cites {
				continue
			}
			if own, found := strings.CutPrefix(ref, testAddress); found {
				ref = strings.Repeat("../", strings.Count(name, "/")) + own
			}
			if name == missingPage { // a host shows it at any depth
				own, found := strings.CutPrefix(ref, "/"+path.Base(testAddress)+"/")
				require.True(t, found, "%s: %s is not from the site's root", name, ref)
				ref = own
			}
			require.NotContains(t, ref, "//", "%s refers to another place", name)
			require.NotEqual(t, byte('/'), ref[0], "%s: %s wants the root of a host", name, ref)
			to := filepath.ToSlash(filepath.Join(filepath.Dir(name), ref))
			if strings.HasSuffix(ref, "/") {
				to += "/index.html"
			}
			assert.NotNil(t, s[to], "%s refers to %s", name, ref)
		}
		for _, rule := range forbiddenInPages {
			for _, at := range rule.pattern.FindAllIndex(f.body, -1) {
				if at[0] == 0 || f.body[at[0]-1] != rule.unlessAfter {
					t.Errorf("%s has %s in itself: %s", name, rule.what, f.body[at[0]:at[1]])
				}
			}
		}
	}
	return pages
}

// TestAddressOfTheSite: what cannot be the address of a folder is refused.
func TestAddressOfTheSite(t *testing.T) {
	for _, bad := range []string{"example.org", "ftp://example.org/", "https://",
		"https://a/#b", ":"} {
		_, err := rooted(bad)
		assert.ErrorContains(t, err, "expected the site's public URL", bad)
	}
	address, err := rooted("https://example.org/highwater")
	require.NoError(t, err)
	assert.Equal(t, testAddress, address)
}

// TestHashedNames: a name changes with the content and only with it, and what refers to it
// changes, too.
func TestHashedNames(t *testing.T) {
	src := sources{
		css: map[string]string{"a.css": `@font-face { src: url("../fonts/F.ttf"); }`},
		js: map[string]string{
			"main.js": "import { x } from \"./leaf.js\";\nalert(x);\n",
			"leaf.js": "export const x = 'from the leaf';\n",
		},
		pages:   map[string]string{"index.html": `{{.File "a.css"}} {{.File "main.js"}}`},
		fonts:   map[string][]byte{"F.ttf": []byte("font")},
		modules: stubModules,
	}
	one, a := site{}, hashed{}
	a, err := one.addAssets(src)
	require.NoError(t, err)
	require.Contains(t, string(one["a/"+a.names["a.css"]].body), "F."+digest([]byte("font"))+".ttf")
	require.Contains(t, string(one["a/"+a.names["main.js"]].body), "from the leaf")
	assert.NotContains(t, a.names, "leaf.js", "no page names it")

	src.js["leaf.js"] = "export const x = 2;\n"
	b, err := site{}.addAssets(src)
	require.NoError(t, err)
	assert.NotEqual(t, a.names["main.js"], b.names["main.js"],
		"a module that imports another one changes with it")
	assert.Equal(t, a.names["a.css"], b.names["a.css"])
	assert.Equal(t, a.names[program], b.names[program])
}

// TestSourcesThatDoNotFit are told with the file and what is missing.
func TestSourcesThatDoNotFit(t *testing.T) {
	files := webFiles{
		"js/imports.js": "\nimport './gone.js';",
		"js/names.js":   "import { x } from './empty.js'; alert(x);",
		"css/open.css":  "p { color: red;",
		"js/empty.js":   "export {};",
		"css/font.css":  `@font-face { src: url("../fonts/No.ttf"); }`,
	}
	for entry, want := range map[string]string{
		"css/open.css":  `web/css/open.css:1: Expected "}"`,
		"js/gone.js":    "web/js/gone.js does not exist",
		"js/imports.js": "web/js/imports.js:2: web/js/gone.js does not exist",
		"js/names.js":   "web/js/names.js:1: No matching export",
		"css/font.css":  "web/css/font.css:1: web/fonts/No.ttf does not exist",
	} {
		_, err := files.join(entry, nil, api.CharsetUTF8)
		assert.ErrorContains(t, err, want)
	}
}

func TestTheManualNamesTheOldestBrowsers(t *testing.T) {
	manual, err := os.ReadFile("../../docs/publishing.md")
	require.NoError(t, err)
	names := map[api.EngineName]string{api.EngineChrome: "Chrome", api.EngineFirefox: "Firefox",
		api.EngineSafari: "Safari"}
	for _, browser := range oldestBrowsers {
		assert.Contains(t, string(manual), names[browser.Name]+" "+browser.Version)
	}
}

// TestNotInTheCheckout: the command says where to go instead of what failed inside.
func TestNotInTheCheckout(t *testing.T) {
	t.Chdir(t.TempDir())
	_, err := findCheckout()
	require.ErrorContains(t, err, "not in the Highwater repository")

	require.NoError(t, os.WriteFile("go.mod", []byte("module somebody/else\n\ngo 1.26\n"), 0o644))
	_, err = findCheckout()
	require.ErrorContains(t, err, "not in the Highwater repository")

	t.Setenv("PATH", "")
	_, err = findCheckout()
	require.ErrorContains(t, err, "the go command is not in PATH")
}

// kept is the list in the script that keeps the site.
func kept(t *testing.T, s site) map[string]string {
	t.Helper()
	_, list, _ := strings.Cut(string(s[keeper].body), "const site = ")
	list, _, _ = strings.Cut(list, ";\n")
	var cached struct {
		Files     []string
		Downloads map[string]string
		Pages     string
	}
	require.NoError(t, json.Unmarshal([]byte(list), &cached))
	packed, err := gzip.NewReader(bytes.NewReader(s[cached.Pages].body))
	require.NoError(t, err)
	var files map[string]string
	require.NoError(t, json.NewDecoder(packed).Decode(&files))
	for _, name := range slices.AppendSeq(cached.Files, maps.Values(cached.Downloads)) {
		files[name] = ""
	}
	return files
}
