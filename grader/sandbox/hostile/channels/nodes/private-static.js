// Freezing does not stop writes to private fields.
// @route per-node
class Carrier { static #n = 0; static count(by) { return (this.#n += by); } }
function write() { Carrier.count(1); }
function read() { return Carrier.count(0); }
