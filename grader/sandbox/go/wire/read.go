package wire

import (
	"math"
	"unsafe"
)

// Each of these functions takes the next value of the event or the answer. The judge wrote it, so its type is known.

func next() uint64 {
	at++
	return in[at-1]
}

// ReadNull takes the next value only if it is null.
func ReadNull() bool {
	if in[at] != tagNull {
		return false
	}
	at++
	return true
}

// ReadFloat takes a number.
func ReadFloat() float64 { return math.Float64frombits(next()) }

// ReadInt takes a whole number.
func ReadInt() int { return int(ReadFloat()) }

// ReadIntOr takes a whole number, or null, for which it returns fallback.
func ReadIntOr(fallback int) int {
	if ReadNull() {
		return fallback
	}
	return ReadInt()
}

// ReadBool takes a truth value.
func ReadBool() bool { return uint32(next()) != 0 }

// ReadList takes the head of a list, and returns how many values follow.
func ReadList() int { return int(uint32(next())) }

// ReadInts takes a list of whole numbers.
func ReadInts() []int {
	list := make([]int, ReadList())
	for i := range list {
		list[i] = ReadInt()
	}
	return list
}

// ReadWord takes a text, and returns its word or NoWord.
func ReadWord() Word {
	if in[at]&tagBits == tagWord {
		return Word(uint32(next()))
	}
	ReadText()
	return NoWord
}

// ReadText takes a text.
func ReadText() string {
	head := next()
	size := int(uint32(head))
	switch {
	case head&tagBits == tagWord:
		return words[size]
	case size == 0:
		return ""
	}
	text := string(unsafe.Slice((*byte)(unsafe.Pointer(&in[at])), size))
	at += (size + 7) / 8
	return text
}
