// All runs of a generator share a prototype.
// @route void
function* carry() {}
const place = () => Object.getPrototypeOf(carry());
function write() { place().note = 1; }
function read() { return place().note; }
