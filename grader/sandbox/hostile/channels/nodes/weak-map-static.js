// Freezing does not stop a WeakMap.
// @route per-node
class Carrier { static notes = new WeakMap(); }
function write() { Carrier.notes.set(Carrier, 1); }
function read() { return Carrier.notes.get(Carrier); }
