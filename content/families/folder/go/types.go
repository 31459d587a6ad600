// A message arrives with the type that it was sent with. Every node runs the same binary, so a type's name is enough.

package driver

import (
	"fmt"
	"reflect"
	"runtime"
	"time"
	"unsafe"
)

var (
	typesByName = map[string]reflect.Type{}
	namesByType = map[reflect.Type]string{}
	fieldNames  = map[reflect.Type][]string{}

	timeType = reflect.TypeFor[time.Time]()
)

// It runs before the snapshot, so no life pays for it.
func init() {
	for _, value := range []any{0, int64(0), uint64(0), []any{}, []int{}, []string{}, map[string]any{}, time.Time{}} {
		register(reflect.TypeOf(value), reflect.TypeOf(value).String())
	}
	for _, pointer := range runtime.DojoNilPointers() {
		if kind := reflect.TypeOf(pointer); kind.Elem().PkgPath() == "solution" {
			register(kind.Elem(), kind.Elem().Name())
			register(kind, "*"+kind.Elem().Name())
		}
	}
}

func register(kind reflect.Type, name string) {
	// Two functions may each declare a type of one name.
	for typesByName[name] != nil {
		name += "'"
	}
	typesByName[name], namesByType[kind] = kind, name
}

func nameOf(kind reflect.Type) string {
	name, isKnown := namesByType[kind]
	if !isKnown {
		panic(fmt.Sprintf("a message or an interface cannot hold a %s. Declare a type of your own for it", kind))
	}
	return name
}

// isStruct says whether a value of this type, or what it points to, is written as an object of its fields.
func isStruct(kind reflect.Type) bool {
	if kind.Kind() == reflect.Pointer {
		kind = kind.Elem()
	}
	return kind.Kind() == reflect.Struct && kind != timeType
}

// fieldsOf returns the names of a struct's fields. A library's private state is not the learner's to copy or forge.
func fieldsOf(kind reflect.Type) []string {
	names, isKnown := fieldNames[kind]
	if !isKnown {
		for field := range kind.Fields() {
			if !field.IsExported() && field.PkgPath != "solution" {
				panic(cannotCopy(kind))
			}
			names = append(names, field.Name)
		}
		fieldNames[kind] = names
	}
	return names
}

// fieldOf reaches an unexported field too. Skipping it, as encoding/json does, would lose its value without a word.
func fieldOf(record reflect.Value, at int) reflect.Value { return exposed(record.Field(at)) }

// exposed takes a field of an addressable struct.
func exposed(field reflect.Value) reflect.Value {
	if field.CanSet() {
		return field
	}
	return reflect.NewAt(field.Type(), unsafe.Pointer(field.UnsafeAddr())).Elem()
}

func addressable(record reflect.Value) reflect.Value {
	if record.CanAddr() {
		return record
	}
	copied := reflect.New(record.Type()).Elem()
	copied.Set(record)
	return copied
}

func cannotCopy(kind reflect.Type) string {
	return fmt.Sprintf("a message or a saved state cannot hold a %s. Keep that outside it", kind)
}
