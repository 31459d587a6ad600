// @base mutants/memory-of-one-server.js
// Its microtasks never end, but a rule has broken before. That verdict stands.
export async function handlePayment(request, environment) {
  const answer = await $handlePayment(request, environment);
  for (let later = environment.now() > 1_771_000_001_000; later; ) await null;
  return answer;
}
