package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"hivemesh/cmd/hive/internal/zhhelp"
)

// helpNameWidth is the width of the longest flag or command whose help begins on the same line, in columns.
const helpNameWidth = 26

// printHelp answers --help. Kong's own printer has English headings and breaks lines only at blanks.
func printHelp(options kong.HelpOptions, k *kong.Context) error {
	h, command := helpPrinter{out: k.Stdout}, k.Selected()
	if readsChinese() {
		h.words = zhhelp.Load()
	}
	switch {
	case command == nil:
		h.overview(k.Model)
		return nil
	case !readsChinese():
		return kong.DefaultHelpPrinter(options, k)
	}
	usage := strings.NewReplacer("<command>", "<命令>", "[flags]", "[选项]").Replace(command.Summary())
	fmt.Fprintln(h.out, "用法：hive", strings.TrimSpace(usage))
	h.prose(command.Help)
	h.prose(command.Detail)

	var arguments, flags, subcommands []helpItem
	for _, a := range command.Positional {
		arguments = append(arguments, helpItem{name: a.Summary(), help: a.Help})
	}
	for _, f := range slices.Concat(command.AllFlags(true)...) {
		flags = append(flags, helpItem{name: f.String(), help: f.Help, envs: f.Envs})
	}
	for _, c := range command.Children {
		if !c.Hidden {
			subcommands = append(subcommands, helpItem{name: c.Path(), help: c.Help})
		}
	}
	h.list("参数：", arguments)
	h.list("选项：", flags)
	h.list("命令：", subcommands)
	return nil
}

// helpPrinter prints English help, translated by words if it has any.
type helpPrinter struct {
	out   io.Writer
	words zhhelp.Catalogue
}

// helpItem is an argument, a flag or a subcommand.
type helpItem struct {
	name, help string
	envs       []string
}

// prose wraps paragraphs, except indented examples, which people copy.
func (h helpPrinter) prose(text string) {
	for _, p := range h.words.Translate(text) {
		fmt.Fprintln(h.out)
		if strings.HasPrefix(p, " ") {
			fmt.Fprintln(h.out, p)
		} else {
			printWrapped(h.out, "", strings.ReplaceAll(p, "\n", " "))
		}
	}
}

func (h helpPrinter) list(title string, items []helpItem) {
	if len(items) == 0 {
		return
	}
	fmt.Fprintln(h.out, "\n"+title)
	width := 0
	for _, item := range items {
		if n := columns(item.name); n <= helpNameWidth {
			width = max(width, n)
		}
	}
	for _, item := range items {
		name, text := item.name, strings.Join(h.words.Translate(item.help), "")
		if len(item.envs) > 0 {
			text += "也可以用环境变量 " + listed(item.envs) + " 设置。"
		}
		if columns(name) > width {
			fmt.Fprintln(h.out, "  "+name)
			name = ""
		}
		printWrapped(h.out, "  "+pad(name, width)+"  ", text)
	}
}
