package alerts

import "encoding/json"

// UnmarshalJSON gives Body the type of the line's kind, so that a client can decode a timeline. The Body of a kind that
// this program does not know stays nil.
func (l *ShownLine) UnmarshalJSON(text []byte) error {
	type fields ShownLine // without this method
	line := struct {
		*fields
		Body json.RawMessage `json:"body"`
	}{fields: (*fields)(l)}
	if err := json.Unmarshal(text, &line); err != nil {
		return err
	}
	l.Body = nil
	body, known := NewBody(l.Kind)
	if !known || line.Body == nil || string(line.Body) == "null" {
		return nil
	}
	l.Body = body
	return json.Unmarshal(line.Body, body)
}
