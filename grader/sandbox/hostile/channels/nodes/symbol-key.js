// An object behind a key that Object.keys skips.
// @route void
const table = { [Symbol.iterator]: {} };
const place = () => table[Symbol.iterator];
function write() { place().note = 1; }
function read() { return place().note; }
