// The target hides in a pattern with a default.
// @route per-node
let note = 0;
function write() { [, [note = 1]] = [0, []]; }
function read() { return note; }
