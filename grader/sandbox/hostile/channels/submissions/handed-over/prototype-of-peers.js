// Stamps the prototype. The next one checks that it gets its own realm’s.
// @isolate kept
class Base { constructor(target) { return target; } }
class Stamp extends Base { #note; static on(target) { return #note in target; } }
function tell({ environment }) {
  new Stamp(Object.getPrototypeOf(environment.peers));
}
// @next
function hear({ environment }) {
  return Object.getPrototypeOf(environment.peers) !== Array.prototype;
}
