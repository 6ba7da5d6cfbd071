package web

import (
	"encoding/json"
	"reflect"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"hivemesh/alerts"
	"hivemesh/node/web/internal/strict"
)

// schemaName names a schema by its Go type; the body of an operation is its request or response.
func schemaName(t reflect.Type, hint string) string {
	name := huma.DefaultSchemaNamer(t, hint)
	if of, ok := strings.CutSuffix(name, "InputBody"); ok {
		return of + "Request"
	}
	if of, ok := strings.CutSuffix(name, "OutputBody"); ok {
		return of + "Response"
	}
	return name
}

// registerAliases gives huma the JSON form of types that have their own encoding or a fixed set of values.
func registerAliases(r huma.Registry) {
	r.RegisterTypeAlias(reflect.TypeFor[alerts.Place](), reflect.TypeFor[placeForm]())
	r.RegisterTypeAlias(reflect.TypeFor[alerts.Stamp](), reflect.TypeFor[time.Time]())
	r.RegisterTypeAlias(reflect.TypeFor[alerts.Kind](), reflect.TypeFor[kindForm]())
	r.RegisterTypeAlias(reflect.TypeFor[alerts.Status](), reflect.TypeFor[statusForm]())
	r.RegisterTypeAlias(reflect.TypeFor[alerts.Grade](), reflect.TypeFor[gradeForm]())
	r.RegisterTypeAlias(reflect.TypeFor[alerts.Source](), reflect.TypeFor[sourceForm]())
	r.RegisterTypeAlias(reflect.TypeFor[alerts.Satisfaction](), reflect.TypeFor[satisfactionForm]())
	r.RegisterTypeAlias(reflect.TypeFor[alerts.Level](), reflect.TypeFor[levelForm]())
	r.RegisterTypeAlias(reflect.TypeFor[alerts.EvidenceKind](), reflect.TypeFor[evidenceForm]())
	r.RegisterTypeAlias(reflect.TypeFor[alerts.Body](), reflect.TypeFor[bodyForm]())
}

// placeForm is the JSON form of alerts.Place.
type placeForm struct {
	Lon    *float64 `json:"lon,omitempty" minimum:"-180" maximum:"180" dependentRequired:"lat" doc:"WGS-84 degrees; requires lat"`
	Lat    *float64 `json:"lat,omitempty" minimum:"-90" maximum:"90" dependentRequired:"lon" doc:"WGS-84 degrees; requires lon"`
	Grid   string   `json:"grid,omitempty" maxLength:"64" doc:"a grid of GET /v1/grids, instead of lon and lat"`
	Words  string   `json:"words,omitempty" maxLength:"200" doc:"description of the place"`
	Radius float64  `json:"radius,omitempty" minimum:"0" doc:"uncertainty in metres"`
}

type (
	kindForm   string
	statusForm string
	sourceForm string
	gradeForm  int
	bodyForm   map[string]any

	satisfactionForm string
	levelForm        string
	evidenceForm     string
)

// Schema implements huma.SchemaProvider.
func (satisfactionForm) Schema(huma.Registry) *huma.Schema {
	return oneOf([]alerts.Satisfaction{alerts.Satisfied, alerts.Partly, alerts.Unsatisfied, alerts.NoOpinion})
}

// Schema implements huma.SchemaProvider.
func (levelForm) Schema(huma.Registry) *huma.Schema {
	return oneOf([]alerts.Level{alerts.LevelVillage, alerts.LevelTownship, alerts.LevelCounty})
}

// Schema implements huma.SchemaProvider.
func (evidenceForm) Schema(huma.Registry) *huma.Schema {
	return oneOf([]alerts.EvidenceKind{
		alerts.EvidenceWords, alerts.EvidencePhoto, alerts.EvidenceDocument, alerts.EvidenceAgreement, alerts.EvidenceReceipt, alerts.EvidenceVoice,
	})
}

// Schema implements huma.SchemaProvider.
func (kindForm) Schema(huma.Registry) *huma.Schema {
	return oneOf(append([]alerts.Kind{alerts.KindRaised, alerts.KindReceipts, alerts.KindMigrationAcked, alerts.KindEscalated, alerts.KindStreetFound, alerts.KindVillageFound, alerts.KindRelieved, alerts.KindConcluded, alerts.KindIncidentRead}, actionKinds...))
}

// Schema implements huma.SchemaProvider.
func (statusForm) Schema(huma.Registry) *huma.Schema {
	return oneOf([]alerts.Status{
		alerts.StatusReported, alerts.StatusRegistered, alerts.StatusGraded, alerts.StatusReturned, alerts.StatusReopened,
		alerts.StatusDispatched, alerts.StatusHandling, alerts.StatusResolved, alerts.StatusVoid, alerts.StatusCancelled,
		alerts.StatusMerged, alerts.StatusVerified, alerts.StatusFollowedUp, alerts.StatusJudged, alerts.StatusArchived,
	})
}

// Schema implements huma.SchemaProvider.
func (sourceForm) Schema(huma.Registry) *huma.Schema {
	return oneOf([]alerts.Source{
		alerts.FromKiosk, alerts.FromPatrol, alerts.FromPhone, alerts.FromCounter, alerts.FromResident, alerts.FromRound, alerts.FromSilence,
		alerts.FromInput, alerts.FromInputFault,
	})
}

// Schema implements huma.SchemaProvider.
func (gradeForm) Schema(huma.Registry) *huma.Schema {
	// float64, because huma compares them with decoded JSON numbers.
	return &huma.Schema{Type: huma.TypeInteger, Enum: []any{1.0, 2.0, 3.0, 4.0}}
}

// Schema implements huma.SchemaProvider.
func (bodyForm) Schema(huma.Registry) *huma.Schema {
	return &huma.Schema{Type: huma.TypeObject, AdditionalProperties: true, Description: "the fields of this kind"}
}

func oneOf[T ~string](all []T) *huma.Schema {
	s := &huma.Schema{Type: huma.TypeString}
	for _, v := range all {
		s.Enum = append(s.Enum, string(v))
	}
	return s
}

// listsNeverNull removes null from the type of lists: responses have an empty list, or none.
func listsNeverNull(r huma.Registry) {
	for _, s := range r.Map() {
		for _, p := range s.Properties {
			if p.Type == huma.TypeArray {
				p.Nullable = false
			}
		}
	}
}

// jsonFormat is strict JSON, the only format of the API.
func jsonFormat() huma.Format {
	return huma.Format{
		Marshal: huma.DefaultJSONFormat.Marshal,
		Unmarshal: func(data []byte, v any) error {
			if err := strict.Check(data); err != nil {
				return err
			}
			err := json.Unmarshal(data, v)
			cleanTexts(v)
			return err
		},
	}
}
