package main

import "encoding/binary"

const (
	headerBytes              = 8
	codeSection, dataSection = 10, 11
	// A segment of data takes in a run of zeros up to this length.
	gapBytesMax = 64
)

// tune returns a module that behaves like the linker's, but costs V8 less. V8 still validates it.
func tune(module []byte) []byte {
	out := append(make([]byte, 0, 2*len(module)), module[:headerBytes]...)
	for c := (cursor{module, headerBytes}); c.more(); {
		id := c.byte()
		section := cursor{bytes: c.sized()}
		out = append(append(out, id), blank...)
		from := len(out)
		switch id {
		case codeSection:
			out = appendCode(out, &section)
		case dataSection:
			out = appendData(out, &section)
		default:
			out = append(out, section.bytes...)
		}
		fillIn(out[:from], len(out)-from)
	}
	return out
}

func appendCode(out []byte, c *cursor) []byte {
	out = appendNumber(out, c.number())
	var body []byte
	for c.more() {
		body = straighten(c.sized(), body)
		out = append(appendNumber(out, len(body)), body...)
	}
	return out
}

// appendData joins segments. The linker starts one after every eight zeros, which makes tens of thousands, and each new
// instance would load them one by one.
func appendData(out []byte, c *cursor) []byte {
	out = append(out, blank...)
	afterCount := len(out)
	// The open segment begins at from in the module, and ends at end in memory.
	var count, from, end int
	for range c.number() {
		head := c.at
		c.number() // The memory.
		_, address := c.instruction()
		c.instruction() // The end of the address.
		if gap := address - end; count > 0 && gap >= 0 && gap <= gapBytesMax {
			out = append(out, make([]byte, gap)...)
		} else {
			out = append(append(out, c.bytes[head:c.at]...), blank...)
			from = len(out)
			count++
		}
		data := c.sized()
		out = append(out, data...)
		end = address + len(data)
		fillIn(out[:from], len(out)-from)
	}
	fillIn(out[:afterCount], count)
	return out
}

// A blank is room for a number that is not known yet: a zero, padded to the most bytes that a number may have.
const blank = "\x80\x80\x80\x80\x00"

// fillIn writes a number into the blank with which out ends.
func fillIn(out []byte, value int) {
	for i := range len(blank) {
		out[len(out)-len(blank)+i] = blank[i] | byte(value>>(7*i))&0x7f
	}
}

func appendNumber(out []byte, value int) []byte { return binary.AppendUvarint(out, uint64(value)) }
