package remote

import (
	"encoding/json"
	"fmt"
	"reflect"
)

// Record returns a copy of a contract's struct whose nil slices are empty. JSON would otherwise have null for a list.
func Record(value any) any {
	given := reflect.ValueOf(value)
	if given.Kind() != reflect.Struct {
		return value
	}
	record := reflect.New(given.Type()).Elem()
	record.Set(given)
	for at := range record.NumField() {
		if field := record.Field(at); field.Kind() == reflect.Slice && field.IsNil() && field.CanSet() {
			field.Set(reflect.MakeSlice(field.Type(), 0, 0))
		}
	}
	return record.Interface()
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

type tagged struct{ Type string }

// Write returns a call's argument. It takes a pointer to a member too, as the interface does.
func (u Union[T]) Write(value T) json.RawMessage {
	member := reflect.Indirect(reflect.ValueOf(value))
	if !member.IsValid() {
		return json.RawMessage("null")
	}
	name := member.Type().Name()
	if u[name] != member.Type() {
		panic(fmt.Sprintf("%T is not one of the contract's types", value))
	}
	rest := marshal(Record(member.Interface()))[1:]
	if rest != "}" {
		rest = "," + rest
	}
	return json.RawMessage(`{"type":"` + name + `"` + rest)
}

// Read takes an argument that the judge wrote.
func (u Union[T]) Read(text json.RawMessage) T {
	member := reflect.New(u[Decode[tagged](string(text)).Type]).Elem()
	from := reader{rest: string(text)}
	from.read(member)
	return member.Interface().(T)
}
