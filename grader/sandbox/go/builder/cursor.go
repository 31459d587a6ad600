package main

// WebAssembly's opcodes, as far as the builder tells them apart.
const (
	opBlock        = 0x02
	opLoop         = 0x03
	opIf           = 0x04
	opEnd          = 0x0b
	opBr           = 0x0c
	opBrIf         = 0x0d
	opBrTable      = 0x0e
	opCall         = 0x10
	opCallIndirect = 0x11
	opLocalGet     = 0x20
	opLocalSet     = 0x21
	opGlobalGet    = 0x23
	opGlobalSet    = 0x24
	opFirstLoad    = 0x28
	opLastStore    = 0x3e
	opMemorySize   = 0x3f
	opI32Const     = 0x41
	opI64Const     = 0x42
	opF32Const     = 0x43
	opF64Const     = 0x44
	opI32Eqz       = 0x45
	opPrefix       = 0xfc

	// These follow opPrefix.
	opMemoryCopy, opMemoryFill = 10, 11
	// This follows the opcode of a block that leaves no value.
	noResult = 0x40
)

// A cursor reads what Go's linker wrote. It panics at anything else, which is our own failure.
type cursor struct {
	bytes []byte
	at    int
}

func (c *cursor) more() bool { return c.at < len(c.bytes) }

func (c *cursor) byte() byte {
	c.at++
	return c.bytes[c.at-1]
}

// number also reads a signed number, unless it is negative.
func (c *cursor) number() (value int) {
	for shift := 0; ; shift += 7 {
		part := c.byte()
		if value |= int(part&0x7f) << shift; part < 0x80 {
			return value
		}
	}
}

// sized reads a length, and that many bytes.
func (c *cursor) sized() []byte {
	size := c.number()
	c.at += size
	return c.bytes[c.at-size : c.at]
}

// accept reads these bytes only if they come next.
func (c *cursor) accept(wanted ...byte) bool {
	for i, one := range wanted {
		if c.at+i == len(c.bytes) || c.bytes[c.at+i] != one {
			return false
		}
	}
	c.at += len(wanted)
	return true
}

// labels reads the operands of a br_table. The last is its default.
func (c *cursor) labels() []int {
	labels := make([]int, c.number()+1)
	for i := range labels {
		labels[i] = c.number()
	}
	return labels
}

// instruction reads any instruction of Go's assembler, and returns its first operand if that is one number.
func (c *cursor) instruction() (op byte, operand int) {
	switch op = c.byte(); {
	case op >= opLocalGet && op <= opGlobalSet, op >= opMemorySize && op <= opI64Const,
		op >= opBlock && op <= opIf, op == opBr, op == opBrIf, op == opCall:
		return op, c.number()
	case op >= opFirstLoad && op <= opLastStore, op == opCallIndirect:
		c.number()
		c.number()
	case op == opF32Const:
		c.at += 4
	case op == opF64Const:
		c.at += 8
	case op == opBrTable:
		c.labels()
	case op == opPrefix:
		switch c.number() {
		case opMemoryCopy:
			c.at += 2
		case opMemoryFill:
			c.at++
		}
	}
	return op, 0
}
