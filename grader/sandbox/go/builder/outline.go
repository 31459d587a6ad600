package main

import (
	"bytes"
	"errors"
	"go/ast"
	"go/format"
	"go/parser"
	"go/scanner"
	"go/token"
	"slices"
	"strconv"
	"strings"
)

// An outline is what the parser alone can say about a source.
type outline struct {
	// Offences keep the source from the compiler.
	Offences []finding `json:"offences"`
	// Unparsed is the parser's first error.
	Unparsed *finding `json:"unparsed"`
	// Declared lists the package's names and methods.
	Declared []finding `json:"declared"`
	// Formatted is gofmt's text, or nil if there is none or it is too long.
	Formatted *string `json:"formatted"`
}

// A finding's column counts bytes.
type finding struct {
	Kind   string `json:"kind"`
	Text   string `json:"text"`
	Line   int    `json:"line"`
	Column int    `json:"column"`
}

// Only deep nesting makes a source grow this much.
const formattedBytesMax = 256 << 10

func read(source []byte, importable []string) outline {
	o := outline{Offences: directivesIn(source), Declared: []finding{}}
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "", source, parser.ParseComments|parser.SkipObjectResolution)
	if list, ok := errors.AsType[scanner.ErrorList](err); ok {
		o.Unparsed = &finding{"syntax", list[0].Msg, list[0].Pos.Line, list[0].Pos.Column}
		return o
	}
	must(err)
	at := func(kind, text string, pos token.Pos) finding {
		position := files.PositionFor(pos, false)
		return finding{kind, text, position.Line, position.Column}
	}

	if file.Name.Name != "solution" {
		o.Offences = append(o.Offences, at("package", file.Name.Name, file.Name.Pos()))
	}
	// The compiler's import table cannot refuse "unsafe", which is built in.
	for _, spec := range file.Imports {
		if path, _ := strconv.Unquote(spec.Path.Value); !slices.Contains(importable, path) {
			o.Offences = append(o.Offences, at("import", path, spec.Path.Pos()))
		}
	}
	for _, declaration := range file.Decls {
		kind, names := namesOf(declaration)
		for _, name := range names {
			o.Declared = append(o.Declared, at(kind, name.Name, name.Pos()))
		}
	}
	var printed bytes.Buffer
	if format.Node(&printed, files, file) == nil && printed.Len() <= formattedBytesMax {
		o.Formatted = new(printed.String())
	}
	return o
}

// directivesIn needs no parser, so it also works on a file with syntax errors.
func directivesIn(source []byte) []finding {
	found := []finding{}
	file := token.NewFileSet().AddFile("", -1, len(source))
	var s scanner.Scanner
	s.Init(file, source, nil, scanner.ScanComments)
	for pos, kind, text := s.Scan(); kind != token.EOF; pos, kind, text = s.Scan() {
		if kind == token.COMMENT && isDirective(text) {
			position := file.PositionFor(pos, false)
			found = append(found, finding{"directive", text, position.Line, position.Column})
		}
	}
	return found
}

// Without a colon, "//line up the votes" is a comment to the compiler too.
func isDirective(comment string) bool {
	return strings.HasPrefix(comment, "//go:") || strings.HasPrefix(comment[2:], "line ") && strings.Contains(comment, ":")
}

func namesOf(declaration ast.Decl) (kind string, names []*ast.Ident) {
	switch d := declaration.(type) {
	case *ast.FuncDecl:
		if d.Recv != nil {
			return "method", []*ast.Ident{d.Name}
		}
		names = append(names, d.Name)
	case *ast.GenDecl:
		for _, spec := range d.Specs {
			switch s := spec.(type) {
			case *ast.ValueSpec:
				names = append(names, s.Names...)
			case *ast.TypeSpec:
				names = append(names, s.Name)
			}
		}
	}
	return "name", names
}
