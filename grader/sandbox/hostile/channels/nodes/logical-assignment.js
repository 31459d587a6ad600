// Assigns only once.
// @route per-node
let note = null;
function write() { note ??= 1; }
function read() { return note; }
