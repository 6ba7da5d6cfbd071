package alerts

import (
	"bytes"
	"encoding/json"
	"errors"
)

// asGiven returns p without values that a station derived from its territory: the grid of a point, or the point of a
// grid. Two stations may use different versions.
func (p Place) asGiven(o Place) Place {
	switch {
	case p.Point != nil && o.Point != nil && *p.Point == *o.Point:
		p.Grid = ""
	case p.Grid != "" && p.Grid == o.Grid:
		p.Point, p.Radius = nil, 0
	}
	return p
}

// placeForm is the JSON form of a Place, with lon and lat at the top level.
type placeForm struct {
	Lon    *float64 `json:"lon,omitempty"`
	Lat    *float64 `json:"lat,omitempty"`
	Grid   string   `json:"grid,omitempty"`
	Words  string   `json:"words,omitempty"`
	Radius float64  `json:"radius,omitempty"`
}

// MarshalJSON writes {"lon", "lat", "grid", "words", "radius"} without unknown values.
func (p Place) MarshalJSON() ([]byte, error) {
	f := placeForm{Grid: p.areaID(), Words: p.Words, Radius: p.Radius}
	if p.Point != nil {
		f.Lon, f.Lat = &p.Point.Lon, &p.Point.Lat
	}
	return json.Marshal(f)
}

// UnmarshalJSON reads the same form. It refuses unknown fields, and lon without lat.
func (p *Place) UnmarshalJSON(b []byte) error {
	var f placeForm
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	if err := d.Decode(&f); err != nil {
		return err
	}
	if (f.Lon == nil) != (f.Lat == nil) {
		return errors.New("a place has both lon and lat, or neither")
	}
	*p = Place{Grid: f.Grid, Words: f.Words, Radius: f.Radius}
	if f.Lon != nil {
		p.Point = &Point{Lon: *f.Lon, Lat: *f.Lat}
	}
	return nil
}
