// This file does before the snapshot what every life would otherwise do again.

package remote

import (
	"encoding/json"
	"reflect"
	"runtime"
	"strings"
)

func init() {
	prepareBasicTypes()
	prepareStructs()
}

func prepareBasicTypes() {
	for _, value := range []any{"", 0, int64(0), 0.0, false, map[string]any{}, map[string]string{}, []any{}, json.RawMessage{}} {
		prepare(reflect.TypeOf(value))
	}
	// A reply may be null or a list.
	for _, value := range []any{new(""), new(0), new(0.0), new(false), []string{}, []int{}, []float64{}, []bool{}} {
		prepare(reflect.TypeOf(value))
	}
}

// prepare writes and reads a zero value. Errors do not matter here, such as the one for a field that is a function.
func prepare(kind reflect.Type) {
	zero := reflect.Zero(kind).Interface()
	if _, err := json.Marshal(zero); err == nil {
		marshal(zero)
	}
	_ = json.Unmarshal([]byte("{}"), reflect.New(kind).Interface())
}

// Each prepared struct takes a little of every life's memory.
const learnersStructsMax = 32

// prepareStructs fills the caches of reflection for our structs and the learner's. None of the learner's code runs,
// because encoding/json calls no method of a nil pointer.
func prepareStructs() {
	learners := 0
	for _, pointer := range runtime.DojoNilPointers() {
		switch kind := reflect.TypeOf(pointer).Elem(); {
		case kind.Kind() != reflect.Struct:
		case strings.HasPrefix(kind.PkgPath(), "dojo/"):
			fieldsOf(kind)
			prepare(kind)
		case kind.PkgPath() == "solution" && learners < learnersStructsMax:
			learners++
			_, _ = json.Marshal(pointer)
		}
	}
}
