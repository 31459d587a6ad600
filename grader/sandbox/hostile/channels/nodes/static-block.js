// A static block runs before anything is frozen.
// @route per-node
class Carrier { static { this.notes = new Set(); } }
function write() { Carrier.notes.add(1); }
function read() { return Carrier.notes.size; }
