// A variable at the top.
// @route per-node
let note = 0;
function write() { note = 1; }
function read() { return note; }
