// An object in a static field.
// @route void
class Carrier { static box = {}; }
const place = () => Carrier.box;
function write() { place().note = 1; }
function read() { return place().note; }
