package remote

import (
	"encoding/json"
	"reflect"
)

// Prepare fills the caches of reflection for the types of these values. Call it while the driver is initialised: that is
// before the snapshot, so no life pays for it again.
func Prepare(values ...any) {
	for _, value := range values {
		prepare(reflect.TypeOf(value), map[reflect.Type]bool{})
	}
}

func prepare(kind reflect.Type, seen map[reflect.Type]bool) {
	if seen[kind] {
		return
	}
	seen[kind] = true
	// Errors do not matter here, such as the one for a field that is a function.
	if _, err := json.Marshal(reflect.Zero(kind).Interface()); err == nil {
		marshal(reflect.Zero(kind).Interface())
	}
	_ = json.Unmarshal([]byte("{}"), reflect.New(kind).Interface())
	switch kind.Kind() {
	case reflect.Pointer, reflect.Slice:
		prepare(kind.Elem(), seen)
	case reflect.Struct:
		fieldsOf(kind)
		for field := range kind.Fields() {
			prepare(field.Type, seen)
		}
	}
}

func init() {
	Prepare("", 0, int64(0), 0.0, false, map[string]any{}, map[string]string{}, []any{}, json.RawMessage{}, rejected{})
	openSpans()
}

var allocated any

// openSpans has the allocator open a span for each small size, with and without pointers, so that no life has to.
func openSpans() {
	for size := 8; size <= 1_024; size += 8 {
		allocated = make([]byte, size)
		allocated = make([]*byte, size/8)
	}
	allocated = nil
}
