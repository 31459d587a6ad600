// A trap’s argument list is made in the caller’s realm.
// @isolate unused
function tell({ environment }) {
  environment.setTimer(0, new Proxy(() => {}, { apply(_, __, list) { list.constructor.note = 1; } }));
}
