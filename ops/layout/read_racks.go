package layout

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// rackLine reads a line of kafka-broker-api-versions or kafka-cluster list-endpoints, or pairs
// such as "1=eu-a, 2=eu-b".
func (r *reader) rackLine(text string) (recognised bool, err *Error) {
	words := strings.Fields(text)
	host, node, isNode := strings.Cut(text, " (id: ")
	id, numbered := number(words[0])
	last := len(words) - 1
	switch {
	case isNode && !strings.Contains(host, " "):
		return true, r.apiVersionsNode(node)
	case text == ")" || isAPIVersion(words):
		return true, nil
	case len(words) > 4 && slices.Equal(words[:4], []string{"ID", "HOST", "PORT", "RACK"}):
		r.inEndpoints = true
		return true, nil
	case r.inEndpoints && numbered && words[last] == "controller":
		r.quorum.listed[id] = true
		if len(words) < 5 || words[3] == "null" {
			return true, nil
		}
		return true, r.setRack(words[0], strings.Join(words[3:last], " "))
	case r.inEndpoints && numbered && len(words) > 5 && words[last] == "broker":
		r.listBroker(id, words[last-1] != "fenced")
		return true, r.setRack(words[0], strings.Join(words[3:last-1], " "))
	}
	return r.rackPairs(text)
}

// apiVersionsNode reads the end of "host:9092 (id: 1 rack: eu-a) -> (". For a broker that the tool
// cannot reach, an error follows the arrow.
func (r *reader) apiVersionsNode(text string) *Error {
	node, response, _ := strings.Cut(text, " ->")
	node, whole := strings.CutSuffix(node, ")")
	node, fenced, _ := strings.Cut(node, " isFenced: ")
	broker, rack, _ := strings.Cut(node, " rack: ")
	id, numbered := number(broker)
	if !whole || !numbered {
		return refuse("layout.node-cut")
	}
	r.listBroker(id, fenced != "true" && !strings.Contains(response, "ERROR"))
	return r.setRack(broker, rack)
}

// isAPIVersion recognises "Produce(0): 0 to 13 [usable: 11],". For an API that is newer than the
// tool, it is "UNKNOWN(88): 0,".
func isAPIVersion(words []string) bool {
	name, key, _ := strings.Cut(words[0], "(")
	key, closed := strings.CutSuffix(key, "):")
	_, numbered := number(key)
	return name != "" && closed && numbered && !strings.Contains(strings.Join(words, " "), "(id: ")
}

// listBroker records a broker that a tool lists.
func (r *reader) listBroker(id int, responds bool) {
	r.listed[id] = true
	r.running[id] = r.running[id] || responds
	r.unresponsive[id] = r.unresponsive[id] || !responds
}

func (r *reader) rackPairs(text string) (recognised bool, err *Error) {
	first, _, hasPair := strings.Cut(text, "=")
	if _, numbered := number(strings.TrimSpace(first)); !numbered || !hasPair {
		return false, nil
	}
	text = strings.NewReplacer(" = ", "=", "= ", "=", " =", "=").Replace(text)
	separator := func(r rune) bool { return r == ' ' || r == ',' || r == ';' }
	for pair := range strings.FieldsFuncSeq(text, separator) {
		id, rack, _ := strings.Cut(pair, "=")
		if _, numbered := number(id); !numbered || rack == "" || strings.Contains(rack, "=") {
			return true, refuse("layout.rack-invalid", "text", excerpt(pair))
		}
		if err := cmp.Or(r.setRack(id, strings.Trim(rack, `"'`)), r.checkLimits()); err != nil {
			return true, err
		}
	}
	return true, nil
}

// setRack records a broker's rack.
func (r *reader) setRack(broker, rack string) *Error {
	id, ok := number(broker)
	if !ok || !isRackName(rack) {
		return refuse("layout.rack-invalid", "text", excerpt(broker+"="+rack))
	}
	if _, seen := r.running[id]; !seen {
		r.running[id] = false
	}
	if rack == "null" {
		return nil
	}
	if known := r.racks[id]; known != "" && known != rack {
		return refuse("layout.rack-twice", "broker", id, "rack", known)
	}
	r.racks[id] = rack
	return nil
}

func isRackName(rack string) bool {
	return rack != "" && len(rack) <= 100 && utf8.ValidString(rack) &&
		!strings.ContainsFunc(rack, func(r rune) bool { return !unicode.IsPrint(r) })
}
