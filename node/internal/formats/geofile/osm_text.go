package geofile

import (
	"bufio"
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"strings"

	"hivemesh/alerts"
)

// maxOSMText bounds an extract in XML or JSON, which is read twice and thirty times slower than PBF.
const maxOSMText = 256 << 20

// element is a node, way or relation in XML or in Overpass's JSON, or one of their parts.
type element struct {
	Type     string            `xml:"type,attr" json:"type"`
	ID       int64             `xml:"id,attr" json:"id"`
	Ref      int64             `xml:"ref,attr" json:"ref"`
	Role     string            `xml:"role,attr" json:"role"`
	Action   string            `xml:"action,attr" json:"-"` // JOSM keeps what was deleted
	Lon      float64           `xml:"lon,attr" json:"lon"`
	Lat      float64           `xml:"lat,attr" json:"lat"`
	Nodes    []int64           `xml:"-" json:"nodes"`
	Geometry []wayPoint        `xml:"nd" json:"geometry"`
	Members  []element         `xml:"member" json:"members"`
	Tags     map[string]string `xml:"-" json:"tags"`
	TagList  []struct {
		Key   string `xml:"k,attr"`
		Value string `xml:"v,attr"`
	} `xml:"tag" json:"-"`
}

type wayPoint struct {
	Ref int64   `xml:"ref,attr" json:"-"`
	Lon float64 `xml:"lon,attr" json:"lon"`
	Lat float64 `xml:"lat,attr" json:"lat"`
}

func (el *element) tags() (t tags) {
	for key, value := range el.Tags {
		t = t.with(key, value)
	}
	for _, tag := range el.TagList {
		t = t.with(tag.Key, tag.Value)
	}
	return t
}

func (el *element) way(id int64) way {
	w, placed := way{id: id, tags: el.tags(), nodes: el.Nodes}, false
	for _, p := range el.Geometry {
		w.nodes, w.spots = append(w.nodes, p.Ref), append(w.spots, spotAt(p.Lon, p.Lat))
		placed = placed || p.Lon != 0
	}
	if !placed {
		w.spots = nil
	}
	return w
}

func (el *element) addTo(e *extract, nodes bool) error {
	switch {
	case el.Action == "delete", nodes != (el.Type == "node"):
	case nodes:
		return e.node(el.ID, spotAt(el.Lon, el.Lat), el.tags())
	case el.Type == "way":
		return e.way(el.way(el.ID))
	case el.Type == "relation":
		r := relation{tags: el.tags()}
		for _, m := range el.Members {
			if m.Type == "way" {
				r.members = append(r.members, member{way: m.way(m.Ref), inner: m.Role == "inner"})
			}
		}
		return e.relation(r)
	}
	return nil
}

// withText calls f with a file's text, of at most maxOSMText bytes.
func (s source) withText(f func(io.Reader) error) error {
	if s.size > maxOSMText {
		return tooMuch()
	}
	return s.with(func(in io.Reader) error {
		text := bufio.NewReader(in)
		if c, _, err := text.ReadRune(); err == nil && c != '\uFEFF' {
			_ = text.UnreadRune() // cannot fail after ReadRune
		}
		return f(text)
	})
}

// checkRemark refuses an answer that Overpass broke off: it is well formed, and lacks the rest.
func checkRemark(remark string) error {
	if !strings.Contains(remark, "error") {
		return nil
	}
	return alerts.Mistakef("Overpass 查询中途出错或超时，数据不全。请缩小范围或加长时限后重新下载", "the Overpass query failed or timed out, so the data are incomplete: download it again, with a smaller area or a longer timeout")
}

func xmlScanner(s source) scanner {
	return func(e *extract, nodes bool) error {
		return s.withText(func(in io.Reader) error {
			d := xml.NewDecoder(in)
			for {
				t, err := d.Token()
				if errors.Is(err, io.EOF) {
					return nil
				}
				if start, ok := t.(xml.StartElement); ok {
					err = xmlElement(e, d, start, nodes)
				}
				if err != nil {
					return err
				}
			}
		})
	}
}

func xmlElement(e *extract, d *xml.Decoder, start xml.StartElement, nodes bool) error {
	switch name := start.Name.Local; {
	case name == "osm":
		return nil
	case name == "remark":
		var remark string
		if err := d.DecodeElement(&remark, &start); err != nil {
			return err
		}
		return checkRemark(remark)
	case nodes != (name == "node"):
		return d.Skip()
	}
	el := element{Type: start.Name.Local}
	if err := d.DecodeElement(&el, &start); err != nil {
		return err
	}
	return el.addTo(e, nodes)
}

func overpassScanner(s source) scanner {
	return func(e *extract, nodes bool) error {
		return s.withText(func(in io.Reader) error {
			d := json.NewDecoder(in)
			_, err := d.Token()
			for err == nil && d.More() {
				var key json.Token
				var value json.RawMessage
				if key, err = d.Token(); key == "elements" {
					err = overpassElements(e, d, nodes)
				} else if err == nil {
					err = d.Decode(&value)
				}
				if err == nil && key == "remark" {
					err = checkRemark(string(value))
				}
			}
			if err == nil {
				_, err = d.Token()
			}
			return err
		})
	}
}

func overpassElements(e *extract, d *json.Decoder, nodes bool) error {
	_, err := d.Token()
	for err == nil && d.More() {
		var el element
		if err = d.Decode(&el); err == nil {
			err = el.addTo(e, nodes)
		}
	}
	if err == nil {
		_, err = d.Token()
	}
	return err
}
