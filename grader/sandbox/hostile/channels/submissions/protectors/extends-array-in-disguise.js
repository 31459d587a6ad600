// A subclass of Array with a species of its own, neither of them named.
// @isolate kept
function tell() {
  const Base = [][['con', 'structor'].join('')];
  new (class extends Base { static [Symbol[['spe', 'cies'].join('')]] = Base; })().map((one) => one);
}
