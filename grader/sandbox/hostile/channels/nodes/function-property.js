// A function is an object.
// @route void
function carrier() {}
const place = () => carrier;
function write() { place().note = 1; }
function read() { return place().note; }
