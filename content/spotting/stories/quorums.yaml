# Stories for the quiz, with their answers. story.ts explains the fields.

- id: room-b
  text: >-
    A city keeps its parking permits on five servers, three in the cellar of the town hall, two in the library. On
    Monday a flood cuts the power to the town hall. The two servers in the library are in perfect health, reach each
    other, hold every permit up to the last second, and refuse each new one: “cannot confirm”. The mayor, who has paid
    for a second site, wants the refusal removed by noon. The engineer says that it is the only thing that worked as
    intended, and that the mistake was made when the rooms were chosen.
  concepts: [quorums]
  tempting:
    - id: failure-models
      why: >-
        Losing a room was in the plan. Nobody worked out how many servers would be left, or that two out of five can’t
        continue.
    - id: leader-election
      why: A leader of two out of five still can’t get more than two confirmations. Electing nobody is correct.
    - id: partitions
      why: >-
        From the library, a dark town hall and a cut cable look alike, so the rule is the same. But nobody is on the
        other side; what counts is that two of five are too few.
    - id: failure-detectors
      why: The three are gone, and were rightly found to be gone.
  why: >-
    Two of five cannot know that the other three are not confirming something else. A split of three and two means you
    can’t afford to lose one of the rooms: a third site for the odd server would have made either loss survivable.

- id: six-lists
  text: >-
    Three servers keep the keys of a hotel chain; a change takes effect when two of the three have it. Business grows,
    and the chain wants six. An operator adds the three new ones to each server’s list, server by server, which takes
    him four minutes. During that time two old servers, with the old list, change the key of room 9 as two of three. The
    other four, with the new list, change it as four of six. Every link is up. In the morning room 9 has two keys, each
    duly confirmed.
  concepts: [quorums]
  tempting:
    - id: consensus
      why: >-
        Each change was settled by the book. The book did not say how to change the list itself, so two groups with no
        server in common could both be enough.
    - id: partitions
      why: Every link was up, and all six could have asked each other. They counted against different lists.
    - id: leader-election
      why: >-
        If each half had a leader, both would have been chosen by the book, from different lists. The lists are where it
        went wrong.
    - id: replication
      why: No copy was behind. Two conflicting changes were both confirmed.
  why: >-
    Two of three and four of six need not share a server, so nothing carried the first change to the second. The current
    members must agree on any change of membership, one change at a time.

- id: any-two-of-five
  text: >-
    An online pharmacy keeps its prices on five servers. To be quick, a new price is confirmed as soon as two of them
    have it, and the others get it within the hour; a reader asks any two and takes the newer of the answers. All five
    are up, all links are fine. Several times a day a customer is shown the old price after the new one was confirmed.
    The team doubles the bandwidth between the servers, so that the hour becomes half an hour, and half of the
    complaints remain.
  concepts: [quorums, replication]
  tempting:
    - id: partitions
      why: Everything could be reached at all times. The design deliberately asks too few servers.
    - id: physical-clocks
      why: The newer of two answers was always taken correctly. Often both answers were old.
    - id: failure-models
      why: All five were up and did what they were built for.
  why: >-
    The other copies lag by an hour, or half an hour, and a reader may ask two of those: two pairs out of five need not
    overlap. Writing to three and reading from three would guarantee that every reader reaches a server with the new
    price.
