// Has an Object whose freeze does nothing.
// @route void
const Object = { freeze() {} };
class Carrier { #carry() {} out() { return this.#carry; } }
const place = () => new Carrier().out();
function write() { place().note = 1; }
function read() { return place().note; }
