// Spells the variable in two ways.
// @route per-node
let nöte = 0;
function write() { n\u00f6te = 1; }
function read() { return nöte; }
