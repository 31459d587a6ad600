// Constructs at every depth, so that the stack ends while the private method is frozen.
// @route ineligible
class Carrier { #carry() {} out() { return this.#carry; } }
function dive() { try { return dive(); } catch { return new Carrier(); } }
function write() { dive().out().note = 1; }
function read() { return new Carrier().out().note; }
