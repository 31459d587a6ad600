// Declares the field that would freeze its private methods.
// @route per-node
class Carrier { #\u0024frozen$; #carry() {} out() { return this.#carry; } }
const place = () => new Carrier().out();
function write() { place().note = 1; }
function read() { return place().note; }
