/**
 * What an operator reads during an upgrade: one sentence per migration. They are here because a merged migration.sql
 * never changes.
 */
export const migrationPurposes: Readonly<Record<string, string>> = {
  '20261123062913_records': 'Creates the tables for accounts, submissions, runs and workers.',
  '20261123091829_sittings_and_prose':
    'Adds attempts, drafts, written work, reviews and cohorts, and puts earlier submissions into practice attempts.',
  '20261125230028_leisure_drafts': 'Adds a table for drafts outside an attempt.',
  '20261125230426_secrets': 'Adds a table for the key that goes into seeds.',
  '20261218060123_ended_sessions': 'Adds a table of sessions that were signed out.',
  '20261218222322_instructors':
    'Adds sharing consent and demo marks, and rewrites every submission to derive its outcome and broken rules.',
  '20261218223511_draft_unsaved': 'Lets a draft note how long its text had been unsaved.',
  '20261219015630_people':
    'Adds signed-in browsers, password links, invitations, assignments, extra time and the list of changes.',
  '20261222181029_judging_share': 'Adds a table for each learner’s share of the judge.',
  '20261222190056_regrades': 'Adds a table for regrades and the verdicts that they replace.',
  '20261222190834_quota_use': 'Adds a table that counts each account’s use of its quotas.',
  '20261225125838_publication_undo': 'Adds titles, word counts and undo steps to imported outage reports.',
  '20261226184000_stage_progress': 'Rewrites every submission to derive how far it got through its kata’s stages.',
  '20261227102909_courses':
    'Adds points, locks, student IDs, excuses, comments, notices, saved remarks and a cohort’s own incidents, and rewrites every submission to index its result.',
  '20261227135500_added_languages': 'Notes which workers have Go, and whether the site offers it.',
  '20261227140500_inspections': 'Adds a table through which editors have Go checked and formatted.',
  '20261228062944_wins': 'Adds a table for wins in Break it.',
  '20261228182000_ways_in': 'Lets an account have a confirmed address, and no password.',
  '20261228183000_sign_on': 'Adds a table for single sign-on, and lets a session have a fixed end.',
  '20261228184000_mail': 'Adds the outbox for mail, and each person’s choice of notices.',
  '20261228184400_personal_tokens':
    'Adds a table for the API’s personal tokens, and marks the submissions that come through it.',
  '20261228185000_erasure':
    'Adds requests for erasure and erased ids, and lets reviews, grants and comments outlast their author.',
  '20261229000000_true_times': 'Notes that stored times no longer depend on the database’s time zone.',
  '20261229052000_rejudging': 'Notes when a submission that got an internal error is judged again.',
  '20261229052600_usernames': 'Lets a roster keep each person’s username on the learning platform.',
  '20261229052700_submission_unsaved': 'Lets a worker estimate how much of a submission was pasted.',
  '20261229230000_verdict_outline':
    'Rewrites every submission to derive its stages’ ids and the rule that its verdict opens with.',
  '20261230043000_grades': 'Adds adjustments, partial credit and final grades, and notes each review’s cohorts.',
  '20261230044100_regrade_stages': 'Lets a regrade supply the stages that older verdicts lack.',
  '20261230061000_shares_index': 'Indexes the submissions that may earn partial credit.',
  '20261230073744_exams': 'Adds exams, with their windows, attempts and browsers.',
  '20261230105000_closed_until_pass': 'Lets a cohort open solutions and levels before a pass.',
  '20261230110000_personal_incidents':
    'Lets learners add outages of their own choice, and cohorts give points for them.',
  '20261231071500_submission_turns': 'Lets a submission keep its place in the queue while its learner runs code.',
  '20261231143000_open_deadlines': 'Indexes the deadlines of open attempts.',
  '20261231233756_endings': 'Keeps earlier code for an attempt’s end, and lets a clock start when its task arrives.',
  '20270101140000_assignments': 'Gives assignments their own ids, titles and closes, and adds assistants.',
  '20270101213003_own_katas': 'Adds the katas that instructors upload, with their versions and checks.',
  '20270102010927_lesson_steps': 'Lets dashboards see which steps a learner has passed in practice.',
  '20270102084446_claims_and_marks': 'Lets the site check an analysis’s claims, and marks earn partial credit.',
  '20270102122000_platforms': 'Adds learning platforms, their linked courses and the grades sent to them.',
  '20270104163000_extensions': 'Notes which other dates are extensions, so that they never end before the class’s.',
  '20270104164500_judging_groups': 'Lets exams and cohorts share the judge equally.',
  '20270104165000_worker_cpu_share': 'Lets a worker report that other programs starve the judge.',
  '20270104223000_earned_stages': 'Lets a stage of a kata in a folder earn its share although it has a counterexample.',
  '20270104230000_weak_spots': 'Keeps the mutants that the judge may miss with each version of an uploaded kata.',
  '20270105070000_solution_costs':
    'Keeps what an uploaded kata’s solutions cost, which a pass shows beside its own costs.',
  '20270105120000_released_numbers': 'Marks the uploaded katas whose hints and steps the start may have to renumber.',
  '20270105120100_pictures': 'Adds the pictures in uploaded katas’ texts.',
  '20270105150000_comparisons':
    'Keeps whether each submission in practice gained a step, which the start works out for earlier ones.',
  '20270105180000_step_samples': 'Keeps the execution that shows a passed step, in practice only.',
  '20270105190000_named_mistakes': 'Keeps the mistake that each verdict names, for the commonest ones in a class.',
  '20270105191000_openings': 'Keeps the execution that an uploaded kata’s opening shows.',
  '20270108160000_fair_terms': 'Adds homework without a clock, late credit, exemptions and the release of exams.',
  '20270108170000_assignment_regrades':
    'Lets instructors regrade an assignment, and keeps the results beside the verdicts.',
  '20270108200000_track_records': 'Lets learners create a record of each track that they finish.',
  '20270109112601_class_lists': 'Adds platforms’ class lists, and the staff who wait for an instructor.',
};
