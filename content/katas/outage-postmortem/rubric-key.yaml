# Writers see a rubric only after submitting. content/prose/rubric.ts explains the fields.

explanation:
  lines:
    - id: assumption
      text: It looks for what the design took for granted about the network, failures, time or who decides.
      lookFor:
        - an assumption, not a culprit or a trigger

    - id: violation
      text: It names the moment or fact that disproved the assumption.
      lookFor:
        - what happened versus what was assumed
        - facts from the report

    - id: concept
      text: It names that gap, so it can be recognised elsewhere.
      lookFor:
        - a concept, a model, a fallacy
        - relevance beyond this one outage
  model: >-
    Find what the design assumed about failures, time or the network, find the moment in the report that disproved it,
    and give the gap between the two its textbook name.
  traps:
    - The root cause is a person’s mistake.
    - Find the first thing that broke.
    - Retell the timeline.
