// An object that only a prototype link leads to.
// @route void
const table = { __proto__: {} };
const place = () => Object.getPrototypeOf(table);
function write() { place().note = 1; }
function read() { return place().note; }
