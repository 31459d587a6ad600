/** Each lane's state now, under the diagram. What the last move changed is tinted. */
import { Fragment } from 'react';
import type { Lane, Position } from '#contract/game/steering.ts';
import { hasLikeLanes } from './game-state.ts';

type Fact = Lane['facts'][number];

interface LaneStateProps {
  position: Position;
  before: Position | null;
  /** Whether a lane has room for memory and disk side by side. If not, the disk shows only where it differs. */
  roomy: boolean;
}

/** Lanes with the same facts share a table's rows. Otherwise each lane lists its own. */
export function LaneState({ position, before, roomy }: LaneStateProps) {
  const { lanes, marks } = position;
  const areAlike = hasLikeLanes(position);
  const rows = lanes[0]!.facts;
  const paired = roomy && rows.some(({ stored }) => stored !== undefined);
  const strokeOf = (lane: number) =>
    (marks.findLast((mark) => mark.lane === lane && mark.stroke) ?? lanes[lane]!).stroke;
  const changed = (lane: Lane, fact: Fact, part: 'value' | 'stored'): boolean => {
    const old = before?.lanes.find(({ name }) => name === lane.name);
    return old !== undefined && !old.facts.some((one) => one.name === fact.name && one[part] === fact[part]);
  };
  return (
    <div className="game-state" tabIndex={0} role="group" aria-label="State now" translate="no">
      {areAlike ? (
        <table>
          <thead>
            <tr>
              <td />
              {lanes.map(({ name, status }, lane) => (
                <th key={name} scope="col" colSpan={paired ? 2 : 1} data-stroke={strokeOf(lane)}>
                  <span className="sr-only">{name}: </span>
                  {status}
                </th>
              ))}
            </tr>
            {paired && (
              <tr>
                <td />
                {lanes.map(({ name }) => (
                  <Fragment key={name}>
                    <th scope="col">memory</th>
                    <th scope="col">disk</th>
                  </Fragment>
                ))}
              </tr>
            )}
          </thead>
          <tbody>
            {rows.map(({ name }, row) => (
              <tr key={row}>
                <th scope="row">{name}</th>
                {lanes.map((lane, index) => {
                  const fact = lane.facts[row]!;
                  const { value, stored } = fact;
                  const differs = stored !== undefined && stored !== value;
                  const odd = differs && strokeOf(index) !== 'down';
                  return (
                    <Fragment key={lane.name}>
                      <td
                        colSpan={paired && stored === undefined ? 2 : 1}
                        data-changed={changed(lane, fact, 'value')}
                        data-odd={odd}
                      >
                        {value}
                        {!paired && differs && <small> disk {stored}</small>}
                      </td>
                      {paired && stored !== undefined && (
                        <td data-changed={changed(lane, fact, 'stored')} data-odd={odd}>
                          {stored}
                        </td>
                      )}
                    </Fragment>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
      ) : (
        <dl>
          {lanes.map((lane, index) => (
            <div key={lane.name}>
              <dt>{lane.name}</dt>
              <dd>
                <b data-stroke={strokeOf(index)}>{lane.status}</b>
                {lane.facts.map((fact, nth) => (
                  <span key={nth} data-changed={changed(lane, fact, 'value')}>
                    {fact.name} <samp translate="no">{fact.value}</samp>{' '}
                  </span>
                ))}
              </dd>
            </div>
          ))}
        </dl>
      )}
    </div>
  );
}
