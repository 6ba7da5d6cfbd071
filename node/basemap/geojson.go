package basemap

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"strings"

	"hivemesh/alerts"
)

// errNotGeoJSON reports a file of another structure.
var errNotGeoJSON = alerts.Mistakef("这个文件不是 GeoJSON，里面没有图形的列表。请在 QGIS 或 ArcGIS 里导出为 GeoJSON 或 Shapefile",
	"this is not GeoJSON: a FeatureCollection, or Features one after another, are expected")

// shape is a GeoJSON geometry.
type shape struct {
	Type        string          `json:"type"`
	Coordinates json.RawMessage `json:"coordinates"`
	Geometries  []shape         `json:"geometries"`
}

// feature is a GeoJSON feature.
type feature struct {
	Type       string         `json:"type"`
	Properties map[string]any `json:"properties"`
	Geometry   *shape         `json:"geometry"`
}

// eachFeature calls f for every feature of a file, one at a time. A file may have FeatureCollections, single Features, or
// several of either, as in newline-delimited GeoJSON.
func eachFeature(r io.Reader, f func(*feature) error) error {
	d := json.NewDecoder(textSequence{r})
	for n := 0; ; n++ {
		switch t, err := d.Token(); {
		case errors.Is(err, io.EOF) && n > 0:
			return nil
		case errors.Is(err, io.EOF):
			return alerts.Mistakef("文件是空的", "the file is empty")
		case err != nil:
			return readError(d, err)
		case t != json.Delim('{'):
			return errNotGeoJSON
		}
		if err := topLevel(d, f); err != nil {
			return err
		}
	}
}

// topLevel reads one top-level object after its opening brace. Its members may be in any order.
func topLevel(d *json.Decoder, f func(*feature) error) error {
	var alone feature
	collection := false
	for d.More() {
		key, err := d.Token()
		if err != nil {
			return readError(d, err)
		}
		var into any = new(json.RawMessage)
		switch key {
		case "features":
			collection = true
			if err := list(d, f); err != nil {
				return err
			}
			continue
		case "type":
			into = &alone.Type
		case "properties":
			into = &alone.Properties
		case "geometry":
			into = &alone.Geometry
		}
		if err := d.Decode(into); err != nil {
			return readError(d, err)
		}
	}
	if _, err := d.Token(); err != nil {
		return readError(d, err)
	}
	switch {
	case collection:
		return nil
	case alone.Type == "Feature":
		return f(&alone)
	}
	return errNotGeoJSON
}

func list(d *json.Decoder, f func(*feature) error) error {
	if t, err := d.Token(); err != nil {
		return readError(d, err)
	} else if t != json.Delim('[') {
		return errNotGeoJSON
	}
	for d.More() {
		var one feature
		if err := d.Decode(&one); err != nil {
			return readError(d, err)
		}
		if err := f(&one); err != nil {
			return err
		}
	}
	if _, err := d.Token(); err != nil {
		return readError(d, err)
	}
	return nil
}

// readError adds to an error where the file stops being readable.
func readError(d *json.Decoder, err error) error {
	var syntax *json.SyntaxError
	var kind *json.UnmarshalTypeError
	switch {
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		return alerts.Mistakef("文件不完整，中途就断了。请重新复制或导出", "the file ends in the middle: was it copied or exported whole?")
	case errors.As(err, &syntax), errors.As(err, &kind):
		return alerts.Mistakef("第 %d 个字符附近%s。请重新导出", "near character %d: %s", d.InputOffset(), alerts.Text{Zh: "格式有误", En: alerts.NameJSONLimit(err).Error()})
	}
	return err
}

// textSequence also accepts a GeoJSON text sequence (RFC 8142), by replacing the record separators with blanks.
type textSequence struct{ r io.Reader }

const recordSeparator = 0x1E

func (s textSequence) Read(p []byte) (int, error) {
	n, err := s.r.Read(p)
	for b := p[:n]; ; {
		k := bytes.IndexByte(b, recordSeparator)
		if k < 0 {
			return n, err
		}
		b[k], b = ' ', b[k+1:]
	}
}

// texts returns the non-empty text properties of a feature, with keys in lower case.
func texts(p map[string]any) map[string]string {
	out := make(map[string]string, len(p))
	for k, v := range p {
		if s, ok := v.(string); ok && strings.TrimSpace(s) != "" {
			out[strings.ToLower(k)] = strings.TrimSpace(s)
		}
	}
	return out
}
