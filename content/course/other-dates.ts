/**
 * Which dates apply to homework once sections and learners have other ones. Grades pass instants, and forms pass
 * wall-clock times, which sort in the same order. Pure.
 */
import type { DateName } from './terms.ts';

type Time = number | string;

/** A null end never comes. In other dates, null leaves that date as it is. */
export type Times<T extends Time> = Record<DateName, T | null>;

export const endNames = ['due', 'closes'] as const;
type EndName = (typeof endNames)[number];

/**
 * An end is an extension if it was no earlier than the one that it replaced when it was saved. It then never comes
 * before that one, however far that is postponed.
 */
export interface Extensions {
  /** The ends that extend the assignment's. */
  extendsUsual?: readonly string[];
  /** A learner's ends that extend their section's, or the assignment's if the section has no other. */
  extendsSection?: readonly string[];
}

export interface Precedence {
  /** False for a section's. */
  isPersonal: boolean;
  /** It is for one of several sections that the learner's cell on the roster lists. */
  isOneOfSeveral?: boolean;
}

/** In order of precedence. */
type Others<T extends Time> = readonly (Times<T> & Extensions & Precedence)[];

const later = <T extends Time>(one: T | null, other: T | null): T | null =>
  one === null || other === null ? null : one > other ? one : other;

/** Homework without a due time is due at its close, and nothing closes before it is due. */
export function settled<T extends Time>({ opens, due, closes }: Times<T>): Times<T> {
  return { opens, due: due ?? closes, closes: later(closes, due ?? closes) };
}

/** The ends among `given` that would extend `replaced` if they were saved now. */
export const extendingEnds = <T extends Time>(given: Times<T>, replaced: Times<T>): EndName[] =>
  endNames.filter((name) => given[name] !== null && later(given[name], settled(replaced)[name]) === given[name]);

/** Each date is the learner's own, or else the latest of their sections', or else the usual one. It is not yet settled. */
export function datesWith<T extends Time>(usual: Times<T>, others: Others<T>): Times<T> {
  const overlay = (inherited: Times<T>, isPersonal: boolean): Times<T> => {
    const layer = others.filter((one) => one.isPersonal === isPersonal);
    const pick = (name: DateName): T | null => {
      const setting = layer.filter((one) => one[name] !== null);
      if (setting[0] === undefined) return inherited[name];
      return (setting[0].isOneOfSeveral ? setting : [setting[0]])
        .flatMap((one) => [
          one[name],
          ...(one.extendsUsual?.includes(name) ? [settled(usual)[name]] : []),
          ...(one.extendsSection?.includes(name) ? [settled(inherited)[name]] : []),
        ])
        .reduce(later);
    };
    const due = pick('due');
    // An extension of a due time that has been removed is never due, so it cannot close either.
    const isEndless = due === null && layer.some((one) => one.due !== null);
    return { opens: pick('opens'), due, closes: isEndless ? null : pick('closes') };
  };
  return overlay(overlay(usual, false), true);
}
