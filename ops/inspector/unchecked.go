package inspector

import (
	"path/filepath"
	"strings"

	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
)

// suspicious are the notes that may mean lost or unread records.
var suspicious = []string{"file-gone", "log-holes-uncleaned", "log-start-missing",
	"high-watermark-beyond", "log-start-beyond"}

// aboutUnchecked says what the open replica's files cannot show.
func (p *pic) aboutUnchecked(list []inspect.Unchecked) []para {
	var texts []string
	for _, u := range list {
		if u.Key != "replicas" || len(p.Copies) < 2 {
			texts = append(texts, p.say("unchecked."+u.Key))
		}
	}
	var paras []para
	if texts != nil {
		paras = []para{{text: p.say("unchecked.list", "items", strings.Join(texts, "; "))}}
	}
	if len(p.Copies) > 1 {
		paras = append(paras, para{text: p.say("unchecked.see-replicas"), line: "tab copies"})
	}
	return paras
}

// aboutAbsent names the partitions that a checkpoint lists without a directory.
func (p *pic) aboutAbsent(paths []string) []para {
	if len(paths) == 0 {
		return nil
	}
	var names []string
	for _, path := range paths {
		names = append(names, filepath.Base(path))
	}
	return []para{{pair: p.T.Wait, text: p.say("overview.absent", "items",
		plain(kafkaconfig.Note{Items: names}.Summary()))}}
}

// aboutOmitted says what is not shown of a large batch.
func (p *pic) aboutOmitted() []para {
	var list []para
	b := p.Batch
	if len(b.Bytes) < b.Size() {
		list = append(list, para{pair: p.T.Wait,
			text: p.say("files.first-bytes", "n", len(b.Bytes), "size", b.Size())})
	}
	if n := len(b.Records); n > 0 && n < int(b.Count) && b.Why == "" {
		list = append(list, para{pair: p.T.Wait,
			text: p.say("files.first-records", "n", n, "all", b.Count)})
	}
	if b.Why != "" && len(b.Records) > 0 { // otherwise it stands in place of the records
		list = append(list, para{text: shown(b.Why), data: true})
	}
	return list
}
