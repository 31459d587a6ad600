package wire

import (
	"math"
	"unsafe"
)

// Each of these functions adds a value to the call that Begin started.

// PutNull adds null.
func PutNull() { put(tagNull) }

// PutFloat adds a finite number.
func PutFloat(value float64) { put(math.Float64bits(value)) }

// PutInt adds a whole number.
func PutInt(value int) { PutFloat(float64(value)) }

// PutIntUnless adds a whole number, or null if it is absent.
func PutIntUnless(value, absent int) {
	if value == absent {
		PutNull()
	} else {
		PutInt(value)
	}
}

// PutBool adds a truth value.
func PutBool(value bool) {
	if value {
		put(tagBool | 1)
	} else {
		put(tagBool)
	}
}

// PutWord adds a word's text.
func PutWord(word Word) { put(tagWord | uint64(word)) }

// PutList adds the head of a list. That many values must follow.
func PutList(length int) { put(tagList | uint64(length)) }

// PutInts adds a list of whole numbers.
func PutInts(list []int) {
	PutList(len(list))
	for _, value := range list {
		PutInt(value)
	}
}

// PutText adds a text.
func PutText(text string) { putBytes(tagText, text) }

// PutBytes adds a text from a buffer.
func PutBytes(text []byte) { putBytes(tagText, text) }

// PutForeign stands in for a value that the contract does not allow, such as "State(7)". The suite's rules then name it.
func PutForeign(description string) { putBytes(tagForeign, description) }

// Inlined, this would make up most of a driver's code, which V8 compiles for each job.
//
//go:noinline
func put(slot uint64) { out = append(out, slot) }

func putBytes[Text string | []byte](tag uint64, text Text) {
	put(tag | uint64(len(text)))
	if from := len(out); len(text) > 0 {
		out = append(out, make([]uint64, (len(text)+7)/8)...)
		copy(unsafe.Slice((*byte)(unsafe.Pointer(&out[from])), len(text)), text)
	}
}
