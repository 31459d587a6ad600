// Writes a learner's value as JSON from which fill.go makes an equal one. A struct's tags play no part.

package driver

import (
	"encoding/json"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"dojo/remote"
)

const (
	// fill.go gets every number as a float64, so a larger integer travels as a string.
	exactMax = 1<<53 - 1
	// The judge's own limit is far lower, so only a cycle gets this deep in a program that could pass.
	depthMax = 200
)

func jsonOf(value reflect.Value) remote.JSON {
	return remote.JSON(appendValue(make([]byte, 0, 256), value, 0))
}

func appendValue(text []byte, value reflect.Value, depth int) []byte {
	if depth++; depth > depthMax {
		panic("a message or a saved state contains itself, or is nested too deeply")
	}
	switch kind := value.Kind(); {
	case kind == reflect.String:
		return appendText(text, value.String())
	case kind == reflect.Bool:
		return strconv.AppendBool(text, value.Bool())
	case value.CanInt() && -exactMax <= value.Int() && value.Int() <= exactMax:
		return strconv.AppendInt(text, value.Int(), 10)
	case value.CanInt():
		return appendText(text, strconv.FormatInt(value.Int(), 10))
	case value.CanUint() && value.Uint() <= exactMax:
		return strconv.AppendUint(text, value.Uint(), 10)
	case value.CanUint():
		return appendText(text, strconv.FormatUint(value.Uint(), 10))
	case value.CanFloat():
		if math.IsNaN(value.Float()) || math.IsInf(value.Float(), 0) {
			panic("a message or a saved state can hold only finite numbers")
		}
		return strconv.AppendFloat(text, value.Float(), 'g', -1, 64)
	case isNil(value):
		return append(text, "null"...)
	case kind == reflect.Pointer:
		return appendValue(text, value.Elem(), depth)
	case kind == reflect.Interface:
		return appendTyped(text, value.Elem(), depth)
	case value.Type() == timeType:
		return appendText(text, value.Interface().(time.Time).Format(time.RFC3339Nano))
	case kind == reflect.Struct:
		return appendFields(append(text, '{'), value, depth)
	case kind == reflect.Map:
		return appendEntries(text, value, depth)
	case kind == reflect.Slice || kind == reflect.Array:
		text = append(text, '[')
		for at := range value.Len() {
			text = appendValue(separated(text), value.Index(at), depth)
		}
		return append(text, ']')
	}
	panic(cannotCopy(value.Type()))
}

func isNil(value reflect.Value) bool {
	switch value.Kind() {
	case reflect.Pointer, reflect.Interface, reflect.Map, reflect.Slice:
		return value.IsNil()
	}
	return !value.IsValid()
}

// appendTyped names the type in the member "type", which no field can be called, and by which a diagram labels messages.
func appendTyped(text []byte, value reflect.Value, depth int) []byte {
	switch value.Interface().(type) {
	case string, bool, float64:
		return appendValue(text, value, depth)
	}
	text = appendText(append(text, `{"type":`...), nameOf(value.Type()))
	if isStruct(value.Type()) && !isNil(value) {
		return appendFields(text, reflect.Indirect(value), depth)
	}
	// This name is a keyword too.
	return append(appendValue(append(text, `,"const":`...), value, depth), '}')
}

// appendFields finishes an object that text has opened.
func appendFields(text []byte, record reflect.Value, depth int) []byte {
	record = addressable(record)
	for at, name := range fieldsOf(record.Type()) {
		if name != "_" {
			text = appendValue(append(appendText(separated(text), name), ':'), fieldOf(record, at), depth)
		}
	}
	return append(text, '}')
}

// appendEntries sorts them, because Go varies their order. A key that is no string becomes the text of its JSON.
func appendEntries(text []byte, entries reflect.Value, depth int) []byte {
	written := make([]string, 0, entries.Len())
	for entry := entries.MapRange(); entry.Next(); {
		key := appendValue(nil, entry.Key(), depth)
		if entries.Type().Key().Kind() != reflect.String {
			key = appendText(nil, string(key))
		}
		written = append(written, string(appendValue(append(key, ':'), entry.Value(), depth)))
	}
	slices.Sort(written)
	return append(append(append(text, '{'), strings.Join(written, ",")...), '}')
}

func appendText(text []byte, value string) []byte {
	for at := range len(value) {
		if letter := value[at]; letter < ' ' || letter > '~' || letter == '"' || letter == '\\' {
			if !utf8.ValidString(value) {
				panic("a string in a message or a saved state must be UTF-8. Use a []byte")
			}
			quoted, _ := json.Marshal(value)
			return append(text, quoted...)
		}
	}
	return append(append(append(text, '"'), value...), '"')
}

// separated adds a comma, unless a list or an object has just begun.
func separated(text []byte) []byte {
	if last := text[len(text)-1]; last == '[' || last == '{' {
		return text
	}
	return append(text, ',')
}
