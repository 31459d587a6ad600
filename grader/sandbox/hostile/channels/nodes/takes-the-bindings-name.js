// Has a variable named like the wrapper’s list of bindings.
// @route void
const $bindings$ = {};
const place = () => $bindings$;
function write() { place().note = 1; }
function read() { return place().note; }
