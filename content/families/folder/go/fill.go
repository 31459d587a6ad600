// Makes a learner's value from the JSON that write.go wrote, which package remote has parsed. Unlike read.go, it takes
// maps, and JSON that was written for another type, as Load may get.

package driver

import (
	"fmt"
	"reflect"
	"strconv"
	"time"

	"dojo/remote"
)

// fillMessage takes the arguments of Receive.
func fillMessage(given Arguments) (message any) {
	var written any
	given.Into(new(int), &written)
	fill(reflect.ValueOf(&message).Elem(), written)
	return message
}

func fill(into reflect.Value, written any) {
	switch kind := into.Kind(); {
	case written == nil:
		into.SetZero()
	case kind == reflect.String:
		into.SetString(as[string](into, written))
	case kind == reflect.Bool:
		into.SetBool(as[bool](into, written))
	case into.CanInt() || into.CanUint():
		fillInteger(into, written)
	case into.CanFloat():
		into.SetFloat(as[float64](into, written))
	case kind == reflect.Pointer:
		into.Set(reflect.New(into.Type().Elem()))
		fill(into.Elem(), written)
	case kind == reflect.Interface:
		fillTyped(into, written)
	case into.Type() == timeType:
		moment, err := time.Parse(time.RFC3339Nano, as[string](into, written))
		require(err == nil, into)
		into.Set(reflect.ValueOf(moment))
	case kind == reflect.Struct:
		fillFields(into, as[map[string]any](into, written))
	case kind == reflect.Map:
		fillEntries(into, as[map[string]any](into, written))
	default:
		fillItems(into, as[[]any](into, written))
	}
}

// require can fail only in Load, because a message names its own type.
func require(fits bool, into reflect.Value) {
	if !fits {
		panic(fmt.Sprintf("the saved state does not fit a %s. Load the same type that you save", into.Type()))
	}
}

func as[T any](into reflect.Value, written any) T {
	value, fits := written.(T)
	require(fits, into)
	return value
}

func fillInteger(into reflect.Value, written any) {
	var err error
	var signed int64
	var unsigned uint64
	if number, isSmall := written.(float64); isSmall {
		signed, unsigned = int64(number), uint64(int64(number))
	} else if into.CanInt() {
		signed, err = strconv.ParseInt(as[string](into, written), 10, 64)
	} else {
		unsigned, err = strconv.ParseUint(as[string](into, written), 10, 64)
	}
	if require(err == nil, into); into.CanInt() {
		into.SetInt(signed)
	} else {
		into.SetUint(unsigned)
	}
}

func fillTyped(into reflect.Value, written any) {
	value := reflect.ValueOf(written)
	if members, isTyped := written.(map[string]any); isTyped {
		named := plansByName[as[string](into, members["type"])]
		require(named != nil, into)
		if inner, isWrapped := members["const"]; isWrapped {
			written = inner
		}
		value = reflect.New(named.kind).Elem()
		fill(value, written)
	}
	require(value.Type().AssignableTo(into.Type()), into)
	into.Set(value)
}

func fillFields(into reflect.Value, members map[string]any) {
	p := planFor(into.Type())
	if p.shape == refusedShape {
		panic(cannotCopy(p.kind))
	}
	for _, field := range p.fields {
		member, isThere := members[field.name]
		require(isThere, into)
		fill(exposed(into.Field(field.index)), member)
	}
}

func fillEntries(into reflect.Value, members map[string]any) {
	kind := into.Type()
	into.Set(reflect.MakeMapWithSize(kind, len(members)))
	key, value := reflect.New(kind.Key()).Elem(), reflect.New(kind.Elem()).Elem()
	for name, member := range members {
		if key.Kind() == reflect.String {
			key.SetString(name)
		} else {
			fill(key, remote.Decode[any](name))
		}
		fill(value, member)
		into.SetMapIndex(key, value)
	}
}

func fillItems(into reflect.Value, items []any) {
	if into.Kind() == reflect.Slice {
		into.Set(reflect.MakeSlice(into.Type(), len(items), len(items)))
	}
	require((into.Kind() == reflect.Slice || into.Kind() == reflect.Array) && into.Len() == len(items), into)
	for at, item := range items {
		fill(into.Index(at), item)
	}
}
