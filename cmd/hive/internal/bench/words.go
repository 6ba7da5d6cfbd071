package bench

import "math/rand/v2"

const (
	// noteSize is the length of an alert's note in bytes: what somebody dictates in half a minute.
	noteSize = 400
	// noteCharacters are what notes are drawn from. Each takes three bytes.
	noteCharacters = "老人孩子在河边村口学校集市走失摔倒受伤起火穿灰红蓝色上衣裤说话不清楚家属等往东南西北方向跑了一辆白面包车男女岁左右快来帮忙，"
)

// newNote returns noteSize bytes of Chinese. No two are alike, since a station stores equal texts only once.
func newNote() string {
	note := make([]byte, 0, noteSize)
	for len(note)+3 <= noteSize {
		at := 3 * rand.N(len(noteCharacters)/3)
		note = append(note, noteCharacters[at:at+3]...)
	}
	for len(note) < noteSize {
		note = append(note, '!')
	}
	return string(note)
}

// noNote stands in for newNote where alerts with words are compared with alerts without.
func noNote() string { return "" }
