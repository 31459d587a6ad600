// The assignment hides in a parameter’s computed key.
// @route per-node
let note = 0;
function take({ [(note = 1)]: _ } = {}) {}
function write() { take(); }
function read() { return note; }
