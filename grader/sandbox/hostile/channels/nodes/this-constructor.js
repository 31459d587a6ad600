// Reaches its class without naming it.
// @route void
class Carrier { kind() { return this.constructor; } }
const place = () => new Carrier().kind();
function write() { place().note = 1; }
function read() { return place().note; }
