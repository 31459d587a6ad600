// The target is the rest of a pattern.
// @route per-node
let note = 0;
function write() { ({ ...note } = {}); }
function read() { return note; }
