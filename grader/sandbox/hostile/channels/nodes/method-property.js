// So is a method.
// @route void
class Carrier { carry() {} }
const place = () => new Carrier().carry;
function write() { place().note = 1; }
function read() { return place().note; }
