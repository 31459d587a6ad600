/** What a learner agrees to by joining a cohort. Every page that asks shows this. */
import { SeenList } from './seen-list.tsx';
import { neverSeen, reachOfSharing, seenOfEveryLearner, seenOfSharedWork, whatStays } from './what-instructors-see.ts';

export function WhatJoiningMeans() {
  return (
    <>
      <h2 className="mt-6 mb-2">Your grades stay with the cohort</h2>
      <p className="max-w-[68ch] text-ink-2">{whatStays}</p>
      <h2 className="mt-6 mb-2">What instructors will see</h2>
      <SeenList items={[...seenOfEveryLearner, ...seenOfSharedWork]} />
      <div className="mt-4 mb-6 grid max-w-[68ch] gap-3 text-ink-2">
        <p>
          {reachOfSharing.before} {reachOfSharing.outside}
        </p>
        <p>{neverSeen}</p>
        <p>
          Instructors review your written work, so you no longer check it yourself. You’ll see the model answer once
          they accept it. Analyses and sentences that you’ve already checked count in the cohort once they accept those
          too.
        </p>
        <p>You can leave the cohort in Settings.</p>
      </div>
    </>
  );
}
