// Writes a reply or an output. encoding/json does that, but skips unexported fields without a word, so this adds them.

package driver

import (
	"bytes"
	"encoding"
	"encoding/json"
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"unicode/utf8"

	"dojo/remote"
)

// As in contract/folder/limits.ts.
const reportLengthMax, reportDepthMax = 4096, 50

// withUnexported returns the value itself, or its JSON with the unexported fields added.
func withUnexported(value any) any {
	switch value.(type) {
	case nil, bool, int, float64, string, *int, *string, []int, []string:
		return value
	}
	found := reflect.ValueOf(value)
	if !holdsUnexported(found, 0) {
		return value
	}
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	var adder fieldAdder
	whole := adder.complete(found, text, 0)
	if adder.isTooLarge || utf8.RuneCount(whole) > reportLengthMax {
		changed("arrives without its unexported fields, which would make it too large")
		return remote.JSON(text)
	}
	return remote.JSON(whole)
}

func changed(how string) {
	if runtime.DojoWatched {
		remote.Changed("A reply or an output " + how + ".")
	}
}

func holdsUnexported(value reflect.Value, depth int) bool {
	if isNil(value) || writesItself(value) {
		return false
	}
	if depth++; depth > depthMax {
		// It probably contains itself, and encoding/json will say so.
		return true
	}
	switch value.Kind() {
	case reflect.Pointer, reflect.Interface:
		return holdsUnexported(value.Elem(), depth)
	case reflect.Struct:
		for field, part := range value.Fields() {
			if !field.IsExported() || holdsUnexported(part, depth) {
				return true
			}
		}
	case reflect.Map, reflect.Slice, reflect.Array:
		for _, part := range value.Seq2() {
			if holdsUnexported(part, depth) {
				return true
			}
		}
	}
	return false
}

func isNil(value reflect.Value) bool {
	switch value.Kind() {
	case reflect.Pointer, reflect.Interface, reflect.Map, reflect.Slice:
		return value.IsNil()
	}
	return !value.IsValid()
}

var jsonWriter, textWriter = reflect.TypeFor[json.Marshaler](), reflect.TypeFor[encoding.TextMarshaler]()

func writesItself(value reflect.Value) bool {
	if value.CanAddr() && value.Kind() != reflect.Pointer && value.Kind() != reflect.Interface {
		value = value.Addr()
	}
	return value.Type().Implements(jsonWriter) || value.Type().Implements(textWriter)
}

// A fieldAdder gives up on a value that outgrows the judge's limits, as one with a pointer back to its node would.
type fieldAdder struct {
	added      int
	isTooLarge bool
}

// complete takes the text that encoding/json wrote for the value. depth counts the lists and objects around it.
func (a *fieldAdder) complete(value reflect.Value, text []byte, depth int) []byte {
	isNested := text[0] == '[' || text[0] == '{'
	a.isTooLarge = a.isTooLarge || a.added > reportLengthMax || isNested && depth == reportDepthMax
	if !isNested || a.isTooLarge || isNil(value) || writesItself(value) {
		return text
	}
	switch kind := value.Kind(); {
	case kind == reflect.Pointer || kind == reflect.Interface:
		return a.complete(value.Elem(), text, depth)
	case kind == reflect.Struct && text[0] == '{':
		return a.completeFields(addressable(value), membersIn(text), depth+1).text()
	case kind == reflect.Map && text[0] == '{':
		written := membersIn(text)
		for key, part := range value.Seq2() {
			if found := written.find(keyName(key)); found != nil {
				found.text = a.complete(part, found.text, depth+1)
			}
		}
		return written.text()
	case kind == reflect.Slice || kind == reflect.Array:
		var items []json.RawMessage
		_ = json.Unmarshal(text, &items)
		for at := range min(len(items), value.Len()) {
			items[at] = a.complete(value.Index(at), items[at], depth+1)
		}
		text, _ = json.Marshal(items)
	}
	return text
}

// completeFields adds nothing to a struct with an exported field. Its author has chosen what to send, and a released
// program may count on that.
func (a *fieldAdder) completeFields(record reflect.Value, written members, depth int) members {
	fields := reflect.VisibleFields(record.Type())
	hasExported := slices.ContainsFunc(fields, func(field reflect.StructField) bool {
		return field.IsExported() && !isFlattened(field)
	})
	for _, field := range fields {
		name, isMember := memberName(field)
		part, err := record.FieldByIndexErr(field.Index)
		if !isMember || err != nil {
			continue
		}
		switch found := written.find(name); {
		case field.IsExported():
			if found != nil {
				found.text = a.complete(exposed(part), found.text, depth)
			}
		case field.PkgPath != "solution":
			// An embedded library type, such as a mutex, is not meant to travel.
			if len(field.Index) == 1 {
				changed(fmt.Sprintf("holds a value of type %s, whose private fields do not arrive. Convert it first", record.Type()))
			}
		case hasExported || found != nil:
			changed(fmt.Sprintf("arrives without the unexported field %s, because its struct has exported ones. Export that field too", name))
		default:
			text, err := json.Marshal(exposed(part).Addr().Interface())
			if err != nil {
				changed(fmt.Sprintf("arrives without the unexported field %s, which JSON cannot hold", name))
				continue
			}
			a.added += len(name) + len(text)
			written = append(written, member{name, a.complete(exposed(part), text, depth)})
		}
	}
	return written
}

// isFlattened says whether the field is an embedded struct, whose own fields take its place.
func isFlattened(field reflect.StructField) bool {
	return field.Anonymous && isStruct(field.Type) && field.Tag.Get("json") == ""
}

func isStruct(kind reflect.Type) bool {
	if kind.Kind() == reflect.Pointer {
		kind = kind.Elem()
	}
	return kind.Kind() == reflect.Struct && kind != timeType
}

// memberName follows encoding/json.
func memberName(field reflect.StructField) (name string, isMember bool) {
	tag := field.Tag.Get("json")
	if name, _, _ = strings.Cut(tag, ","); name != "" {
		return name, tag != "-"
	}
	return field.Name, field.Name != "_" && !isFlattened(field)
}

func keyName(key reflect.Value) string {
	if key.Kind() == reflect.String {
		return key.String()
	}
	text, _ := json.Marshal(key.Interface())
	return strings.Trim(string(text), `"`)
}

type member struct {
	name string
	text json.RawMessage
}

// members are those of a JSON object, in their order.
type members []member

func membersIn(text []byte) (found members) {
	from := json.NewDecoder(bytes.NewReader(text))
	_, _ = from.Token()
	for from.More() {
		name, _ := from.Token()
		next := member{name: name.(string)}
		_ = from.Decode(&next.text)
		found = append(found, next)
	}
	return found
}

func (m members) find(name string) *member {
	if at := slices.IndexFunc(m, func(one member) bool { return one.name == name }); at >= 0 {
		return &m[at]
	}
	return nil
}

func (m members) text() []byte {
	text := []byte{'{'}
	for _, one := range m {
		text = append(append(appendText(separated(text), one.name), ':'), one.text...)
	}
	return append(text, '}')
}
