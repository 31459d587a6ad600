package remote

import (
	"cmp"
	"encoding/json"
	"reflect"
	"strconv"
	"strings"
	"time"
)

// Arguments are those of an export or a callback, as a JSON list.
type Arguments string

// Into stores each argument where its pointer says, and ignores any further ones.
func (a Arguments) Into(pointers ...any) {
	from := reader{rest: string(a)}
	for _, pointer := range pointers {
		from.hasNext()
		from.read(reflect.ValueOf(pointer).Elem())
	}
}

// Decode reads JSON that the judge wrote. A struct needs no tags for this, because case does not matter.
func Decode[T any](text string) (value T) {
	from := reader{rest: text}
	from.read(reflect.ValueOf(&value).Elem())
	return value
}

// A reader is much faster than encoding/json, because it can trust that the judge's JSON is valid and has no spaces.
type reader struct{ rest string }

var (
	rawType      = reflect.TypeFor[JSON]()
	durationType = reflect.TypeFor[time.Duration]()
)

// read leaves the zero value for null, and takes a duration in milliseconds.
func (r *reader) read(into reflect.Value) {
	switch kind := into.Kind(); {
	case into.Type() == rawType:
		into.SetString(r.skip())
	case r.rest[0] == 'n':
		r.word()
	case kind == reflect.Pointer:
		into.Set(reflect.New(into.Type().Elem()))
		r.read(into.Elem())
	case kind == reflect.Struct:
		r.readFields(into)
	case kind == reflect.Slice:
		into.Set(reflect.MakeSlice(into.Type(), 0, 0))
		for at := 0; r.hasNext(); at++ {
			into.Grow(1)
			into.SetLen(at + 1)
			r.read(into.Index(at))
		}
	case kind == reflect.Map && into.Type().Elem().Kind() == reflect.String:
		into.Set(reflect.ValueOf(membersIn(r, r.text)).Convert(into.Type()))
	case kind == reflect.String:
		into.SetString(r.text())
	case into.Type() == durationType:
		into.SetInt(int64(r.number()) * int64(time.Millisecond))
	case into.CanInt():
		into.SetInt(int64(r.number()))
	default:
		into.Set(reflect.ValueOf(r.value()).Convert(into.Type()))
	}
}

func (r *reader) readFields(into reflect.Value) {
	fields := fieldsOf(into.Type())
	for r.hasNext() {
		name := r.name()
		at := 0
		for at < len(fields) && !strings.EqualFold(fields[at], name) {
			at++
		}
		if at < len(fields) {
			r.read(into.Field(at))
		} else {
			r.skip()
		}
	}
}

var fieldNames = map[reflect.Type][]string{}

// fieldsOf returns the name in JSON of each of a struct's fields.
func fieldsOf(kind reflect.Type) []string {
	names, isKnown := fieldNames[kind]
	if !isKnown {
		for field := range kind.Fields() {
			tagged, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			names = append(names, cmp.Or(tagged, strings.ToLower(field.Name[:1])+field.Name[1:]))
		}
		fieldNames[kind] = names
	}
	return names
}

// value reads what encoding/json would store in an interface.
func (r *reader) value() any {
	switch r.rest[0] {
	case '{':
		return membersIn(r, r.value)
	case '[':
		items := []any{}
		for r.hasNext() {
			items = append(items, r.value())
		}
		return items
	case '"':
		return r.text()
	case 't', 'f':
		return r.word() == "true"
	case 'n':
		r.word()
		return nil
	}
	return r.number()
}

// skip passes a member's or an item's value without building it, and returns its JSON.
func (r *reader) skip() string {
	before := r.rest
	for depth := 0; depth > 0 || !endsValue(r.rest[0]); {
		switch r.rest[0] {
		case '"':
			r.text()
			continue
		case '[', '{':
			depth++
		case ']', '}':
			depth--
		}
		r.rest = r.rest[1:]
	}
	return before[:len(before)-len(r.rest)]
}

func endsValue(letter byte) bool { return letter == ',' || letter == ']' || letter == '}' }

func membersIn[T any](r *reader, read func() T) map[string]T {
	members := map[string]T{}
	for r.hasNext() {
		name := r.name()
		members[name] = read()
	}
	return members
}

// hasNext passes a bracket or a comma, and says whether another item or member follows.
func (r *reader) hasNext() bool {
	passed := r.rest[0]
	r.rest = r.rest[1:]
	if passed == ']' || passed == '}' {
		return false
	}
	if r.rest[0] == ']' || r.rest[0] == '}' {
		r.rest = r.rest[1:]
		return false
	}
	return true
}

func (r *reader) name() string {
	name := r.text()
	r.rest = r.rest[1:]
	return name
}

func (r *reader) text() string {
	end, hasEscapes := 1, false
	for ; r.rest[end] != '"'; end++ {
		if r.rest[end] == '\\' {
			hasEscapes = true
			end++
		}
	}
	quoted := r.rest[:end+1]
	r.rest = r.rest[end+1:]
	if !hasEscapes {
		return quoted[1:end]
	}
	var text string
	if err := json.Unmarshal([]byte(quoted), &text); err != nil {
		panic(err)
	}
	return text
}

func (r *reader) number() float64 {
	number, _ := strconv.ParseFloat(r.word(), 64)
	return number
}

// word reads a number, true, false or null.
func (r *reader) word() string {
	end := 0
	for end < len(r.rest) && !endsValue(r.rest[end]) {
		end++
	}
	word := r.rest[:end]
	r.rest = r.rest[end:]
	return word
}
