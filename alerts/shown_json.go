package alerts

import "encoding/json"

// UnmarshalJSON gives Body the type of the line's kind, so that a client can decode a timeline.
func (l *ShownLine) UnmarshalJSON(text []byte) (err error) {
	type fields ShownLine // without this method
	line := struct {
		*fields
		Body json.RawMessage `json:"body"`
	}{fields: (*fields)(l)}
	if err := json.Unmarshal(text, &line); err != nil {
		return err
	}
	l.Body, err = shownBody(l.Kind, line.Body)
	return err
}

// UnmarshalJSON gives Body the type of the word's kind, so that a client can decode a thread.
func (w *ShownWord) UnmarshalJSON(text []byte) (err error) {
	type fields ShownWord // without this method
	word := struct {
		*fields
		Body json.RawMessage `json:"body"`
	}{fields: (*fields)(w)}
	if err := json.Unmarshal(text, &word); err != nil {
		return err
	}
	w.Body, err = shownBody(w.Kind, word.Body)
	return err
}

// shownBody decodes the body of an event as it is shown. That of a kind which this program does not know is nil.
func shownBody(k Kind, text json.RawMessage) (Body, error) {
	body, known := NewBody(k)
	if !known || text == nil || string(text) == "null" {
		return nil, nil
	}
	return body, json.Unmarshal(text, body)
}
