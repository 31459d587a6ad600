// A var reaches the top from inside a block.
// @route per-node
{ var note = 0; }
function write() { note = 1; }
function read() { return note; }
