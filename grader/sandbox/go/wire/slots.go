package wire

import "unsafe"

// A frame is a run of 8-byte slots, as ../transport/slots.ts describes.
const (
	tagNull uint64 = (0x7ff9_0000 + iota) << 32
	tagBool
	tagWord
	tagText
	tagList
	tagForeign

	tagBits = 0xffff_ffff << 32
)

// A Word is a text that travels as a number. Make them all while packages are initialised.
type Word int

// NoWord stands for a text that the driver has not made a word of.
const NoWord Word = -1

var words []string

// NewWord tells the judge of a text that frames often hold.
func NewWord(text string) Word {
	for index, known := range words {
		if known == text {
			return Word(index)
		}
	}
	words = append(words, text)
	return Word(len(words) - 1)
}

//go:wasmimport dojo read
func read(into unsafe.Pointer)

//go:wasmimport dojo write
func write(from unsafe.Pointer, slots int32) (answerSlots int32)

var (
	in, out = make([]uint64, 0, 256), make([]uint64, 0, 256)
	at      int
	// The collector may switch goroutines in the middle of a frame. A mutex would cost more than most frames do, so
	// a count finds the rare goroutine that must wait. Goroutines share one thread, and switch only in a call.
	writers  int
	nextTurn = make(chan struct{}, 1)
)

func receive(slots int32) {
	if int(slots) > cap(in) {
		in = make([]uint64, slots)
	}
	in, at = in[:slots], 0
	read(unsafe.Pointer(unsafe.SliceData(in)))
}

// Begin starts a call. None of the learner's code may run before End or Ask.
func Begin(call Word) {
	if writers++; writers > 1 {
		<-nextTurn
	}
	out = out[:0]
	PutWord(call)
}

// End sends a call that has no answer.
func End() {
	send()
	release()
}

// Ask sends a call, and reads its answer.
func Ask[T any](readAnswer func() T) T {
	receive(send())
	answer := readAnswer()
	release()
	return answer
}

func release() {
	if writers--; writers > 0 {
		nextTurn <- struct{}{}
	}
}

func send() int32 { return write(unsafe.Pointer(unsafe.SliceData(out)), int32(len(out))) }
