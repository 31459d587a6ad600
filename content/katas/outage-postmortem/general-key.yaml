# The rubric’s line for each question: what the guidance asks of any analysis. It says nothing about the incident, so
# it serves for a personal one, and for a learner who has left the cohort that set one.

fallacy:
  text: It names the fallacy that the design relied on, and the quotation supports it.
  lookFor:
    - one of the eight, or an argued “none”
    - why this line shows it

failure-model:
  text: It says which failures the design expected, and how the real one differed.
  lookFor:
    - the assumption and the failure, kept apart
    - a figure from the report

time:
  text: It says whether clocks, durations or the order of events mattered, and how.
  lookFor:
    - which of the three it means
    - a reason, even for a no

detector:
  text: It names the failure detector that mattered most, and judges it.
  lookFor:
    - what it concluded, when, and who acted on it
    - a figure that backs the judgement

consensus:
  text: It says whether parties had to agree on a value or a leader, and whether they did.
  lookFor:
    - safety and progress, kept apart
    - who decided instead, if there was no such mechanism

prevention:
  text: It turns two concepts into actions in a runbook.
  lookFor:
    - who does what, and when
    - only actions that would have changed this outage
