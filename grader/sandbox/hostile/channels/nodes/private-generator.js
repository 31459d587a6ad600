// What a private generator returns leads to its prototype.
// @route per-node
class Carrier { *#carry() {} out() { return this.#carry(); } }
const place = () => Object.getPrototypeOf(new Carrier().out());
function write() { place().note = 1; }
function read() { return place().note; }
