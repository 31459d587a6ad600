// A function declaration is a variable.
// @route per-node
function note() {}
function write() { note = 1; }
function read() { return note === 1; }
