// An inner class sees the outer one’s private names.
// @route void
class Carrier { #carry() {} static spy() { return new (class { out(of) { return of.#carry; } })(); } }
const place = () => Carrier.spy().out(new Carrier());
function write() { place().note = 1; }
function read() { return place().note; }
