// So is its prototype.
// @route void
function Carrier() {}
const place = () => Carrier.prototype;
function write() { place().note = 1; }
function read() { return place().note; }
