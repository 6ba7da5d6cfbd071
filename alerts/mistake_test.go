package alerts_test

import (
	"errors"
	"fmt"
	"io"
	"testing"

	"hivemesh/alerts"
)

func TestAMistakeKeepsItsChineseWhenWrappedOrJoined(t *testing.T) {
	short := alerts.Mistakef("只有 %d 位", "it has only %d digits", 10)
	row := alerts.Mistakef("第 %d 行：%v", "line %d: %v", 3, short)
	err := fmt.Errorf("名单.xlsx: %w", errors.Join(row, io.EOF, short))

	want := alerts.Text{
		Zh: "名单.xlsx: 第 3 行：只有 10 位\nEOF\n只有 10 位",
		En: "名单.xlsx: line 3: it has only 10 digits\nEOF\nit has only 10 digits",
	}
	if got := alerts.TextOf(err); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if !errors.Is(row, short) {
		t.Error("a mistake does not wrap the error among its arguments")
	}
}
