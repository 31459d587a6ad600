// The assignment hides in a field’s initialiser.
// @route per-node
let note = 0;
class Pen { ink = (note = 1); }
function write() { new Pen(); }
function read() { return note; }
