// No reflection reaches a private method.
// @route void
class Carrier { #carry() {} out() { return this.#carry; } }
const place = () => new Carrier().out();
function write() { place().note = 1; }
function read() { return place().note; }
