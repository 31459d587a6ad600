// Reads a message straight from its JSON. fill.go makes the same value, but first builds a map for each object.
//
// Every map that Go makes or walks draws from the life's random numbers, which also order the learner's own maps. A
// seed must keep its verdict, so this file draws what fill.go would. The order of those draws matters once a message
// holds a map, and so fill.go takes such a message.

package driver

import (
	"math/rand/v2"
	"reflect"
	"strconv"
	"strings"
	"time"

	"dojo/remote"
)

// readDelivery returns the arguments of Receive.
func readDelivery(given Arguments) (from int, message any) {
	r := reader{text: string(given), at: len("[")}
	from = int(r.integer())
	r.passComma()
	if message = r.typed(); r.hasMetMap {
		return from, fillMessage(given)
	}
	for range r.objects {
		rand.Uint64()
	}
	return from, message
}

// A reader checks nothing, because write.go wrote the text by the same plans. The judge only respells strings.
type reader struct {
	text string
	at   int
	// objects counts those that have begun.
	objects int
	// Once this is set, the reader only unwinds.
	hasMetMap bool
}

// typed reads what an interface holds.
func (r *reader) typed() any {
	switch r.text[r.at] {
	case '{':
		return r.tagged()
	case '"':
		return r.string()
	case 't', 'f':
		return r.word() == "true"
	case 'n':
		return nil
	}
	return r.float()
}

func (r *reader) tagged() any {
	r.at += len(tagStart)
	p := plansByName[r.string()]
	value := reflect.New(p.kind).Elem()
	switch {
	case p.shape == structShape:
		r.readFields(p, value)
	case strings.HasPrefix(r.text[r.at:], constLabel):
		r.objects++
		r.at += len(constLabel)
		r.read(p, value)
		r.at += len("}")
	default:
		value.Set(reflect.New(p.inner.kind))
		r.readFields(p.inner, value.Elem())
	}
	return value.Interface()
}

// read takes a variable that holds its zero value.
func (r *reader) read(p *plan, into reflect.Value) {
	if r.text[r.at] == 'n' {
		r.at += len("null")
		return
	}
	switch p.shape {
	case stringShape:
		into.SetString(r.string())
	case boolShape:
		into.SetBool(r.word() == "true")
	case intShape:
		into.SetInt(int64(r.integer()))
	case uintShape:
		into.SetUint(r.integer())
	case floatShape:
		into.SetFloat(r.float())
	case timeShape:
		moment, err := time.Parse(time.RFC3339Nano, r.string())
		require(err == nil, into)
		into.Set(reflect.ValueOf(moment))
	case pointerShape:
		into.Set(reflect.New(p.inner.kind))
		r.read(p.inner, into.Elem())
	case interfaceShape:
		into.Set(reflect.ValueOf(r.typed()))
	case structShape:
		r.at += len("{")
		r.readFields(p, into)
	case mapShape:
		r.hasMetMap = true
	case sliceShape:
		length := r.countItems()
		into.Set(reflect.MakeSlice(p.kind, length, length))
		r.readItems(p, into)
	case arrayShape:
		r.readItems(p, into)
	}
}

// readFields finishes an object that has been opened.
func (r *reader) readFields(p *plan, into reflect.Value) {
	r.objects++
	for at := 0; at < len(p.fields) && !r.hasMetMap; at++ {
		field := &p.fields[at]
		r.passComma()
		r.at += len(field.label)
		r.read(field.plan, exposed(into.Field(field.index)))
	}
	r.at += len("}")
}

func (r *reader) readItems(p *plan, into reflect.Value) {
	r.at += len("[")
	for at, length := 0, into.Len(); at < length && !r.hasMetMap; at++ {
		r.passComma()
		r.read(p.inner, into.Index(at))
	}
	r.at += len("]")
}

// countItems looks ahead through a list, so that its slice takes no more memory than it needs.
func (r *reader) countItems() int {
	text, count := r.text, 1
	if text[r.at+1] == ']' {
		return 0
	}
	for at, depth := r.at+1, 1; depth > 0; at++ {
		switch text[at] {
		case '"':
			at, _ = closingQuote(text, at)
		case '[', '{':
			depth++
		case ']', '}':
			depth--
		case ',':
			if depth == 1 {
				count++
			}
		}
	}
	return count
}

func (r *reader) passComma() {
	if r.text[r.at] == ',' {
		r.at++
	}
}

func (r *reader) string() string {
	end, hasEscapes := closingQuote(r.text, r.at)
	quoted := r.text[r.at : end+1]
	r.at = end + 1
	if hasEscapes {
		return remote.Decode[string](quoted)
	}
	return quoted[1 : len(quoted)-1]
}

func closingQuote(text string, opening int) (at int, hasEscapes bool) {
	for at = opening + 1; text[at] != '"'; at++ {
		if text[at] == '\\' {
			hasEscapes = true
			at++
		}
	}
	return at, hasEscapes
}

// integer returns a negative one as its two's complement. A large one stands in quotes.
func (r *reader) integer() (bits uint64) {
	isNegative := false
	for _, letter := range []byte(r.word()) {
		if letter == '-' {
			isNegative = true
		} else if letter != '"' {
			bits = 10*bits + uint64(letter-'0')
		}
	}
	if isNegative {
		return -bits
	}
	return bits
}

func (r *reader) float() float64 {
	number, _ := strconv.ParseFloat(r.word(), 64)
	return number
}

// word reads up to the end of a number, true or false.
func (r *reader) word() string {
	text, from, end := r.text, r.at, r.at
	for text[end] != ',' && text[end] != ']' && text[end] != '}' {
		end++
	}
	r.at = end
	return text[from:end]
}
