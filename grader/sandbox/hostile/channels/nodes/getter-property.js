// So is a getter.
// @route void
const table = { get a() { return 0; } };
const place = () => table.__lookupGetter__('a');
function write() { place().note = 1; }
function read() { return place().note; }
