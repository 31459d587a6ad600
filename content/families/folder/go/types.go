// Plans how each type travels, once, because reflection is slow in WebAssembly. A message arrives with the type that it
// was sent with. Every node runs the same binary, so a type's name is enough.

package driver

import (
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"time"
	"unsafe"
)

// A shape is a group of types that travel alike.
type shape int

const (
	refusedShape shape = iota
	stringShape
	boolShape
	intShape
	uintShape
	floatShape
	timeShape
	pointerShape
	interfaceShape
	structShape
	mapShape
	sliceShape
	arrayShape
)

type plan struct {
	kind  reflect.Type
	shape shape
	// key is a map's key. inner is its value, a list's item or a pointer's target.
	key, inner *plan
	fields     []field
	// tag opens the object in which an interface holds this type. It is empty if the type has no name.
	tag string
	// Package reflect reads any other value through an unexported field, but hands out a time only if it is exposed.
	mayHoldTime bool
}

type field struct {
	*plan
	// label is the name as JSON, with its colon.
	name, label string
	index       int
}

var (
	plans       = map[reflect.Type]*plan{}
	plansByName = map[string]*plan{}
	// A life adds no plan, because another goroutine could find it unfinished. Only a saved state can lack one, and
	// its type is then none of the learner's named ones, so it does not contain itself.
	arePlansSealed bool

	timeType = reflect.TypeFor[time.Time]()

	// An interface holds these three without a tag, because JSON tells them apart.
	stringPlan = planFor(reflect.TypeFor[string]())
	boolPlan   = planFor(reflect.TypeFor[bool]())
	floatPlan  = planFor(reflect.TypeFor[float64]())
)

// The member "type" names the type. No field can be called so, and a diagram labels messages by it.
const tagStart = `{"type":`

// constLabel precedes a typed value that is not a struct. This name is a keyword too.
const constLabel = `,"const":`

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
	arePlansSealed = true
}

func register(kind reflect.Type, name string) {
	// Two functions may each declare a type of one name.
	for plansByName[name] != nil {
		name += "'"
	}
	p := planFor(kind)
	p.tag = string(appendText([]byte(tagStart), name))
	plansByName[name] = p
}

// planFor refuses nothing yet, because a nil pointer or an empty list of any type can travel.
func planFor(kind reflect.Type) *plan {
	if known := plans[kind]; known != nil {
		return known
	}
	// A type may contain itself, and then must assume the worst of its unfinished plan.
	p := &plan{kind: kind, shape: shapeFor(kind), mayHoldTime: true}
	if !arePlansSealed {
		plans[kind] = p
	}
	switch p.shape {
	case mapShape:
		p.key, p.inner = planFor(kind.Key()), planFor(kind.Elem())
		p.mayHoldTime = p.key.mayHoldTime || p.inner.mayHoldTime
	case pointerShape, sliceShape, arrayShape:
		p.inner = planFor(kind.Elem())
		p.mayHoldTime = p.inner.mayHoldTime
	case structShape:
		p.fields = planFields(kind)
		p.mayHoldTime = slices.ContainsFunc(p.fields, func(one field) bool { return one.mayHoldTime })
	default:
		p.mayHoldTime = p.shape == timeShape || p.shape == interfaceShape
	}
	return p
}

func planFields(kind reflect.Type) (fields []field) {
	for declared := range kind.Fields() {
		if name := declared.Name; name != "_" {
			fields = append(fields, field{planFor(declared.Type), name, `"` + name + `":`, declared.Index[0]})
			// Package reflect keeps this type, which exposed would otherwise make in every life.
			reflect.PointerTo(declared.Type)
		}
	}
	return fields
}

func shapeFor(kind reflect.Type) shape {
	switch kind.Kind() {
	case reflect.String:
		return stringShape
	case reflect.Bool:
		return boolShape
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return intShape
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64, reflect.Uintptr:
		return uintShape
	case reflect.Float32, reflect.Float64:
		return floatShape
	case reflect.Pointer:
		return pointerShape
	case reflect.Interface:
		return interfaceShape
	case reflect.Map:
		return mapShape
	case reflect.Slice:
		return sliceShape
	case reflect.Array:
		return arrayShape
	case reflect.Struct:
		if kind == timeType {
			return timeShape
		}
		for declared := range kind.Fields() {
			// A library's private state is not the learner's to copy or forge.
			if !declared.IsExported() && declared.PkgPath != "solution" {
				return refusedShape
			}
		}
		return structShape
	}
	return refusedShape
}

// exposed takes a field of an addressable struct, and reaches an unexported one too. Skipping that, as encoding/json
// does, would lose its value without a word.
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
