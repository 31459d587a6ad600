/** Demo learners are named after trees and shrubs, so that nobody takes them for real people. */
const trees =
  `Alder Aspen Barberry Beech Birch Blackthorn Boxwood Broom Buckthorn Cedar Chestnut Cypress Dogwood Elder Elm Fir Gorse Hawthorn
Hemlock Hickory Hornbeam Juniper Larch Linden Maple Medlar Mulberry Oak Pine Plane Poplar Privet Quince Redwood Sequoia Spindle Spruce
Tamarack Walnut Yew`.split(/\s/);

export const instructorEmail = 'instructor@demo.invalid';

/** Names get a number once the list repeats. */
export function nameOf(index: number): { name: string; email: string } {
  const round = Math.floor(index / trees.length) + 1;
  const name = trees[index % trees.length]! + (round > 1 ? ` ${round}` : '');
  return { name, email: `${name.toLowerCase().replace(' ', '-')}@demo.invalid` };
}
