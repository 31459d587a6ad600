// Takes the private method out before the constructor runs.
// @route void
class Carrier { out = this.#carry; #carry() {} }
const place = () => new Carrier().out;
function write() { place().note = 1; }
function read() { return place().note; }
