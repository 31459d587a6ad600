package remote

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"
)

// JSON is a value that has been written already.
type JSON string

// Record writes a contract's struct, which needs no tags: its members are its fields in camelCase, and a nil slice is an
// empty list.
func Record(value any) JSON {
	return JSON(appendRecord(make([]byte, 0, 256), reflect.ValueOf(value)))
}

func appendRecord(text []byte, value reflect.Value) []byte {
	switch kind := value.Kind(); {
	case kind == reflect.Int:
		return strconv.AppendInt(text, value.Int(), 10)
	case kind == reflect.String && isPlain(value.String()):
		return appendPlain(text, value.String())
	case kind == reflect.Struct:
		return appendFields(append(text, '{'), value)
	case kind == reflect.Slice:
		text = append(text, '[')
		for at := range value.Len() {
			text = appendRecord(separated(text), value.Index(at))
		}
		return append(text, ']')
	}
	return appendJSON(text, value.Interface(), 0)
}

// appendFields finishes an object that text has opened.
func appendFields(text []byte, record reflect.Value) []byte {
	for at, name := range fieldsOf(record.Type()) {
		text = append(appendPlain(separated(text), name), ':')
		text = appendRecord(text, record.Field(at))
	}
	return append(text, '}')
}

// separated adds a comma, unless a list or an object has just begun.
func separated(text []byte) []byte {
	if last := text[len(text)-1]; last == '[' || last == '{' {
		return text
	}
	return append(text, ',')
}

// A Union carries the structs that implement an interface. In JSON, each has its name as the member "type".
type Union[T any] map[string]reflect.Type

// NewUnion takes a value of each struct.
func NewUnion[T any](members ...T) Union[T] {
	union := Union[T]{}
	for _, member := range members {
		kind := reflect.TypeOf(member)
		union[kind.Name()] = kind
	}
	return union
}

const tagStart = `{"type":`

// Write returns a call's argument. It takes a pointer to a member too, as the interface does.
func (u Union[T]) Write(value T) JSON {
	member := reflect.Indirect(reflect.ValueOf(value))
	if !member.IsValid() {
		return "null"
	}
	name := member.Type().Name()
	if u[name] != member.Type() {
		panic(fmt.Sprintf("%T is not one of the contract's types", value))
	}
	text := append(make([]byte, 0, 256), tagStart...)
	return JSON(appendFields(appendPlain(text, name), member))
}

// Read takes an argument that the judge wrote, with "type" as its first member.
func (u Union[T]) Read(text JSON) T {
	from := reader{rest: strings.TrimPrefix(string(text), tagStart)}
	member := reflect.New(u[from.text()]).Elem()
	from.readFields(member)
	return member.Interface().(T)
}
