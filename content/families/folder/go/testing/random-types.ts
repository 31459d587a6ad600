/** Go's source for seeded types. A learner cannot import reflect, so each type gets code that draws and shows its values. */
import { type Random, randomOf } from '#grader/sim/random.ts';

interface GoType {
  text: string;
  /** A `func() T`. */
  draw: string;
  /** A `func(T) string`, which tells any two values apart that must arrive apart. */
  show: string;
}

const scalar = (text: string, values: string): GoType => ({
  text,
  draw: `oneOf[${text}](${values})`,
  show: `showScalar[${text}]`,
});

const keys = [
  scalar(
    'string',
    String.raw`"", "a", "é😀", "\n<\u2028\x00", "\\", "\"],[{", ",\"const\":", "{\"type\":", "type", "null"`,
  ),
  scalar('int', '0, 1, 2, 3, 4, 5, 6, 7, 10, -1, 1<<53 - 1, 1 << 53, -1 << 53, 1<<63 - 1, -1 << 63'),
  scalar('uint64', '0, 9, 1<<53 - 1, 1 << 53, 1<<64 - 1'),
  scalar('bool', 'false, true'),
  scalar('[2]int8', '[2]int8{}, [2]int8{-128, 127}'),
];
const scalars = [
  ...keys,
  scalar('byte', '0, 255'),
  scalar('int32', '-1 << 31, 7'),
  scalar('float32', '0.1, -3, math.MaxFloat32'),
  scalar('float64', '0, 2, 0.1, math.Copysign(0, -1), 2.8e16, 1e-7, 1e300'),
  scalar('struct{}', 'struct{}{}'),
];
const time: GoType = {
  text: 'time.Time',
  draw: 'oneOf(time.Time{}, time.Unix(5, 6).UTC(), time.Unix(7e8, 0).In(time.FixedZone("", 3600)))',
  show: 'func(at time.Time) string { return at.Format(time.RFC3339Nano) }',
};
const any: GoType = { text: 'any', draw: 'drawAny', show: 'showAny' };

const around = (prefix: string, name: string, inner: GoType): GoType => ({
  text: prefix + inner.text,
  draw: `draw${name}(${inner.draw})`,
  show: `show${name}(${inner.show})`,
});
const pointerTo = (inner: GoType): GoType => around('*', 'Pointer', inner);
const sliceOf = (inner: GoType): GoType => around('[]', 'Slice', inner);
const mapFrom = (key: GoType, inner: GoType): GoType => ({
  text: `map[${key.text}]${inner.text}`,
  draw: `drawMap(${key.draw}, ${inner.draw})`,
  show: `showMap(${key.show}, ${inner.show})`,
});

/** Every other one is unexported. */
function declared(index: number): GoType {
  const text = `${index % 2 === 0 ? 'T' : 't'}${index}`;
  return { text, draw: `draw_${text}`, show: `show_${text}` };
}

/** A part of the declared type at `index`. It may hold earlier types, and lead back to its own. */
function part(random: Random, index: number, depth: number): GoType {
  const inner = (): GoType => (random.chance(0.1) ? declared(index) : part(random, index, depth + 1));
  if (depth < 3 && random.chance(0.45)) {
    if (random.chance(0.15)) return mapFrom(random.pick(keys), inner());
    return random.pick([pointerTo, sliceOf, sliceOf, (one: GoType) => sliceOf(around('[2]', 'Pair', one))])(inner());
  }
  return index > 0 && random.chance(0.25) ? declared(random.below(index)) : random.pick([...scalars, time, any, any]);
}

/** Structs share their fields' names, so that some saved states fit another type, in whole or in part. */
function structSource(random: Random, index: number): string {
  const { text, draw, show } = declared(index);
  const names = ['a', 'B', 'é', 'value'].filter(() => random.chance(0.7));
  const fields = names.map((name) => ({ name, declaredAs: name, type: part(random, index, 0) }));
  if (index > 0 && random.chance(0.3)) {
    const embedded = declared(random.below(index));
    fields.push({ name: embedded.text, declaredAs: '', type: random.chance(0.5) ? embedded : pointerTo(embedded) });
  }
  const lines = fields.map(({ declaredAs, type }) => `${declaredAs} ${type.text} \`json:"-"\``);
  const drawn = fields.map(({ name, type }) => `${name}: ${type.draw}()`);
  const shown = fields.map(({ name, type }) => `${type.show}(v.${name})`);
  return `type ${text} struct { ${[...(random.chance(0.2) ? ['_ int'] : []), ...lines].join('; ')} }
func ${draw}() ${text} { return ${text}{${drawn.join(', ')}} }
func ${show}(v ${text}) string { return fmt.Sprint([]string{${shown.join(', ')}}) }`;
}

function otherSource(random: Random, index: number): string {
  const { text, draw, show } = declared(index);
  const inner = part(random, index, 1);
  const base = random.pick([random.pick(scalars), sliceOf(inner), mapFrom(random.pick(keys), inner)]);
  return `type ${text} ${base.text}
func ${draw}() ${text} { return ${text}(${base.draw}()) }
func ${show}(v ${text}) string { return ${base.show}((${base.text})(v)) }`;
}

/** A pointer to nil arrives as nil, so both show alike. `walked` notes the order in which maps are walked. */
const common = `
var (draws *rand.Rand; partsLeft int; walked = fnv.New32())
func drawsNil() bool { partsLeft--; return partsLeft < 0 || draws.Intn(6) == 0 }
func oneOf[T any](values ...T) func() T { return func() T { return values[draws.Intn(len(values))] } }
func showScalar[T any](v T) string { return fmt.Sprintf("%#v", v) }
func drawPointer[T any](draw func() T) func() *T { return func() *T { if drawsNil() { return nil }; return new(draw()) } }
func showPointer[T any](show func(T) string) func(*T) string {
	return func(v *T) string { if v == nil { return "nil" }; return show(*v) }
}
func drawPair[T any](draw func() T) func() [2]T { return func() [2]T { return [2]T{draw(), draw()} } }
func showPair[T any](show func(T) string) func([2]T) string { return func(v [2]T) string { return showSlice(show)(v[:]) } }
func drawSlice[T any](draw func() T) func() []T {
	return func() (v []T) {
		if !drawsNil() { v = make([]T, draws.Intn(4)) }
		for at := range v { v[at] = draw() }
		return v
	}
}
func showSlice[T any](show func(T) string) func([]T) string {
	return func(v []T) string {
		if v == nil { return "nil" }
		var items []string
		for _, item := range v { items = append(items, show(item)) }
		return fmt.Sprint(cap(v), items)
	}
}
func drawMap[K comparable, T any](key func() K, draw func() T) func() map[K]T {
	return func() map[K]T {
		if drawsNil() { return nil }
		v := map[K]T{}
		for range oneOf(0, 1, 3, 20)() { v[key()] = draw() }
		return v
	}
}
func showMap[K comparable, T any](key func(K) string, show func(T) string) func(map[K]T) string {
	return func(v map[K]T) string {
		if v == nil { return "nil" }
		var entries []string
		for name, value := range v { fmt.Fprint(walked, key(name)); entries = append(entries, key(name)+":"+show(value)) }
		slices.Sort(entries)
		return fmt.Sprint(entries)
	}
}`;

export const randomTypesImports = ['fmt', 'hash/fnv', 'math', 'math/rand', 'slices', 'time'];

/**
 * Declares `drawAny` and `showAny`, and `loads`, which has a function per type that loads into it and shows the result.
 * Before drawing, set `draws`, and `partsLeft`, which bounds a value's size.
 */
export function randomTypes(seed: number, count: number): string {
  const random = randomOf(seed);
  const own = Array.from({ length: count }, (_, index) => declared(index));
  const [text, integer, unsigned, truth] = keys as [GoType, GoType, GoType, GoType];
  const float = scalars.find((one) => one.text === 'float64')!;
  const builtIn = [text, integer, unsigned, truth, float, time, sliceOf(any), sliceOf(text), mapFrom(text, any)];
  const held = [...builtIn, ...own, ...own.map(pointerTo)];
  const loaders = [any, ...own].map(
    ({ text, show }) => `func(load func(any) bool) string { var v ${text}; load(&v); return ${show}(v) }`,
  );
  return `${common}
${own.map((_, index) => (random.chance(0.8) ? structSource : otherSource)(random, index)).join('\n')}
func drawAny() any {
	if drawsNil() { return nil }
	switch draws.Intn(${held.length}) {
	${held.map(({ draw }, index) => `case ${index}: return ${draw}()`).join('\n')}
	}
	return nil
}
func showAny(value any) string {
	switch v := value.(type) {
	${held.map(({ text, show }) => `case ${text}: return "${text}:" + ${show}(v)`).join('\n')}
	}
	return "nil"
}
var loads = []func(func(any) bool) string{${loaders.join(', ')}}`;
}
