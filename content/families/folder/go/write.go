// Writes a learner's value as JSON from which read.go or fill.go makes an equal one. A struct's tags play no part.

package driver

import (
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

const (
	// fill.go gets every number as a float64, so a larger integer travels as a string.
	exactMax = 1<<53 - 1
	// The judge's own limit is far lower, so only a cycle gets this deep in a program that could pass.
	depthMax = 200
)

// appendMessage names the message's type.
func appendMessage(text []byte, message any) []byte {
	if message == nil {
		return append(text, "null"...)
	}
	return appendTyped(text, reflect.ValueOf(message), 1)
}

// appendState does not name the state's type, because Load learns that from its pointer.
func appendState(text []byte, state any) []byte {
	if state == nil {
		return append(text, "null"...)
	}
	return planFor(reflect.TypeOf(state)).appendValue(text, reflect.ValueOf(state), 0)
}

func (p *plan) appendValue(text []byte, value reflect.Value, depth int) []byte {
	if depth++; depth > depthMax {
		panic("a message or a saved state contains itself, or is nested too deeply")
	}
	switch p.shape {
	case stringShape:
		return appendText(text, value.String())
	case boolShape:
		return strconv.AppendBool(text, value.Bool())
	case intShape:
		return appendInt(text, value.Int())
	case uintShape:
		if value.Uint() > exactMax {
			return appendText(text, strconv.FormatUint(value.Uint(), 10))
		}
		return appendInt(text, int64(value.Uint()))
	case floatShape:
		return appendFloat(text, value.Float())
	case timeShape:
		return appendText(text, value.Interface().(time.Time).Format(time.RFC3339Nano))
	case structShape:
		return p.appendFields(append(text, '{'), value, depth)
	case arrayShape:
		return p.appendItems(text, value, depth)
	case refusedShape:
		panic(cannotCopy(p.kind))
	}
	if value.IsNil() {
		return append(text, "null"...)
	}
	switch p.shape {
	case pointerShape:
		return p.inner.appendValue(text, value.Elem(), depth)
	case interfaceShape:
		return appendTyped(text, value.Elem(), depth)
	case mapShape:
		return p.appendEntries(text, value, depth)
	}
	return p.appendItems(text, value, depth)
}

func appendInt(text []byte, number int64) []byte {
	if number < -exactMax || number > exactMax {
		return appendText(text, strconv.FormatInt(number, 10))
	}
	return strconv.AppendInt(text, number, 10)
}

func appendFloat(text []byte, number float64) []byte {
	if math.IsNaN(number) || math.IsInf(number, 0) {
		panic("a message or a saved state can hold only finite numbers")
	}
	return strconv.AppendFloat(text, number, 'g', -1, 64)
}

// appendTyped writes what an interface holds.
func appendTyped(text []byte, value reflect.Value, depth int) []byte {
	p := plans[value.Type()]
	if p == stringPlan || p == boolPlan || p == floatPlan {
		return p.appendValue(text, value, depth)
	}
	if p == nil || p.tag == "" {
		panic(fmt.Sprintf("a message or an interface cannot hold a %s. Declare a type of your own for it", value.Type()))
	}
	text = append(text, p.tag...)
	switch {
	case p.shape == structShape:
		return p.appendFields(text, value, depth)
	case p.shape == pointerShape && p.inner.shape == structShape && !value.IsNil():
		return p.inner.appendFields(text, value.Elem(), depth)
	}
	return append(p.appendValue(append(text, constLabel...), value, depth), '}')
}

// appendFields finishes an object that text has opened.
func (p *plan) appendFields(text []byte, record reflect.Value, depth int) []byte {
	if p.mayHoldTime {
		record = addressable(record)
	}
	for at := range p.fields {
		field := &p.fields[at]
		part := record.Field(field.index)
		if field.mayHoldTime {
			part = exposed(part)
		}
		text = field.appendValue(append(separated(text), field.label...), part, depth)
	}
	return append(text, '}')
}

func (p *plan) appendItems(text []byte, items reflect.Value, depth int) []byte {
	text = append(text, '[')
	for at := range items.Len() {
		text = p.inner.appendValue(separated(text), items.Index(at), depth)
	}
	return append(text, ']')
}

// appendEntries sorts them, because Go varies their order. A key that is no string becomes the text of its JSON.
func (p *plan) appendEntries(text []byte, entries reflect.Value, depth int) []byte {
	written := make([]string, 0, entries.Len())
	for entry := entries.MapRange(); entry.Next(); {
		key := p.key.appendValue(nil, entry.Key(), depth)
		if p.key.shape != stringShape {
			key = appendText(nil, string(key))
		}
		written = append(written, string(p.inner.appendValue(append(key, ':'), entry.Value(), depth)))
	}
	slices.Sort(written)
	return append(append(append(text, '{'), strings.Join(written, ",")...), '}')
}

func appendText(text []byte, value string) []byte {
	for at := range len(value) {
		if letter := value[at]; letter < ' ' || letter > '~' || letter == '"' || letter == '\\' {
			if !utf8.ValidString(value) {
				panic("a string in a message or a saved state must be UTF-8. Use a []byte")
			}
			quoted, _ := json.Marshal(value)
			return append(text, quoted...)
		}
	}
	return append(append(append(text, '"'), value...), '"')
}

// separated adds a comma, unless a list or an object has just begun.
func separated(text []byte) []byte {
	if last := text[len(text)-1]; last == '[' || last == '{' {
		return text
	}
	return append(text, ',')
}
