package remote

import (
	"encoding"
	"encoding/json"
	"math"
	"reflect"
	"slices"
	"strconv"
	"time"
)

// An Object is a call's options, or any other JSON object whose nil members are left out.
type Object map[string]any

// IfSet returns nil in place of a zero value.
func IfSet[T comparable](value T) any {
	if value == *new(T) {
		return nil
	}
	return value
}

// Milliseconds returns a duration in the judge's unit, rounded up.
func Milliseconds(d time.Duration) int64 { return int64(math.Ceil(float64(d) / 1e6)) }

func marshal(value any) string {
	if written, isWritten := value.(JSON); isWritten {
		return string(written)
	}
	return string(appendJSON(make([]byte, 0, 128), value, 0))
}

// A deeper value may contain itself, which encoding/json detects.
const depthMax = 16

// appendJSON writes what encoding/json would. That package is slow in WebAssembly, above all for maps, so it gets only
// the values that need it.
func appendJSON(text []byte, value any, depth int) []byte {
	if depth > depthMax {
		return appendByLibrary(text, value)
	}
	switch known := value.(type) {
	case nil:
		return append(text, "null"...)
	case bool:
		return strconv.AppendBool(text, known)
	case int:
		return strconv.AppendInt(text, int64(known), 10)
	case int64:
		return strconv.AppendInt(text, known, 10)
	case string:
		if isPlain(known) {
			return appendPlain(text, known)
		}
		return appendByLibrary(text, value)
	case Object:
		return appendMembers(text, known, false, depth)
	case json.Marshaler, encoding.TextMarshaler, json.Number:
		return appendByLibrary(text, value)
	}
	switch found := reflect.ValueOf(value); {
	case found.Kind() == reflect.String && isPlain(found.String()):
		return appendPlain(text, found.String())
	case found.Kind() == reflect.Map && !found.IsNil() && found.CanConvert(membersType):
		return appendMembers(text, found.Convert(membersType).Interface().(map[string]any), true, depth)
	case found.Kind() == reflect.Slice && !found.IsNil() && found.Type().Elem().Kind() == reflect.Map:
		return appendItems(text, found, depth)
	}
	return appendByLibrary(text, value)
}

var membersType = reflect.TypeFor[map[string]any]()

func appendMembers(text []byte, members map[string]any, keepsNil bool, depth int) []byte {
	names := make([]string, 0, len(members))
	for name, value := range members {
		if keepsNil || !isNil(value) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	text = append(text, '{')
	for at, name := range names {
		if at > 0 {
			text = append(text, ',')
		}
		text = appendJSON(append(appendJSON(text, name, 0), ':'), members[name], depth+1)
	}
	return append(text, '}')
}

func isNil(value any) bool {
	found := reflect.ValueOf(value)
	return value == nil || (found.Kind() == reflect.Map || found.Kind() == reflect.Slice) && found.IsNil()
}

func appendItems(text []byte, items reflect.Value, depth int) []byte {
	text = append(text, '[')
	for at := range items.Len() {
		if at > 0 {
			text = append(text, ',')
		}
		text = appendJSON(text, items.Index(at).Interface(), depth+1)
	}
	return append(text, ']')
}

func appendPlain(text []byte, plain string) []byte {
	return append(append(append(text, '"'), plain...), '"')
}

func appendByLibrary(text []byte, value any) []byte {
	encoded, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return append(text, encoded...)
}

// isPlain says whether JSON holds the text without any escape.
func isPlain(text string) bool {
	for at := range len(text) {
		if letter := text[at]; letter < ' ' || letter > '~' || letter == '"' || letter == '\\' {
			return false
		}
	}
	return true
}
