// A loop assigns the variable.
// @route per-node
let note = 0;
function write() { for (note of [1]); }
function read() { return note; }
