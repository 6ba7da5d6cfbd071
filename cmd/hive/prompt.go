package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"golang.org/x/term"

	"hivemesh/alerts"
)

// prompter asks the user at the terminal, or reads one line of standard input for each question.
type prompter struct {
	in          *os.File
	lines       *bufio.Reader
	to          io.Writer
	interactive bool // standard input is a terminal
}

// maxLine limits an answer: a script may have sent the wrong file.
const maxLine = 4096

func newPrompter(to console) *prompter {
	return &prompter{in: os.Stdin, lines: bufio.NewReaderSize(os.Stdin, maxLine), to: to.err, interactive: term.IsTerminal(int(os.Stdin.Fd()))}
}

// line asks for one line.
func (a *prompter) line(question string) (string, error) {
	if a.interactive {
		fmt.Fprint(a.to, question)
	}
	b, err := a.lines.ReadSlice('\n')
	if errors.Is(err, bufio.ErrBufferFull) {
		return "", alerts.Mistakef("%s输入的内容超过 %d 字节", "%sthe line is longer than %d bytes", question, maxLine)
	}
	if err != nil && (len(b) == 0 || !errors.Is(err, io.EOF)) {
		return "", alerts.Mistakef("%s没有收到输入", "%sstandard input was empty", question)
	}
	return strings.TrimRight(string(b), "\r\n"), nil
}

// secret asks for one line without showing it.
func (a *prompter) secret(question string) (string, error) {
	if !a.interactive {
		return a.line(question)
	}
	fmt.Fprint(a.to, question)
	b, err := term.ReadPassword(int(a.in.Fd()))
	fmt.Fprintln(a.to)
	return string(b), err
}

// confirm asks a question to be answered with yes or no.
func (a *prompter) confirm(question string) (bool, error) {
	answer, err := a.line(question + say("（输入 y 或“是”表示同意）", " [y/N] "))
	answer = strings.ToLower(strings.TrimSpace(answer))
	return answer == "y" || answer == "yes" || answer == "是", err
}
