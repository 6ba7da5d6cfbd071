package modem

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf16"
)

// perCharacter limits how long speech may take if the module never reports its end: twice the time of slow speech.
const perCharacter = 600 * time.Millisecond

// speak says the words once, unless the call is over first. It reports whether the module can speak.
func (c *call) speak(ctx context.Context, words string) bool {
	d := c.line.dialect.Load()
	if d == nil || d.speak == "" || words == "" {
		return false
	}
	finished := func() bool { return len(c.voice.spoken) > 0 }
	for piece := range slices.Chunk(utf16.Encode([]rune(words)), d.longest) {
		if c.over() {
			break
		}
		var digits strings.Builder
		for _, u := range piece {
			fmt.Fprintf(&digits, "%04X", u)
		}
		c.voice.spoken.clear()
		if _, err := c.line.slowCommand(ctx, fmt.Sprintf(d.speak, &digits)); err != nil {
			if c.poll(ctx); errors.Is(err, errModem) && !c.over() { // a module also refuses when the call has just ended
				c.line.speaks.Store(false)
			}
			return false
		}
		c.line.speaks.Store(true)
		if c.wait(ctx, commandTimeout+time.Duration(len(piece))*perCharacter, finished); !finished() {
			_ = c.line.try(context.WithoutCancel(ctx), d.stop) // a module that still speaks refuses the next words
		}
	}
	return true
}
