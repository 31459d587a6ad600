# Learners read this before they answer. ../incident.ts explains the fields.

title: Eth2 Medalla testnet incident
publisher: Prysmatic Labs
url: https://medium.com/prysmatic-labs/eth2-medalla-testnet-incident-f7fbc3cc934a
published: 18 August 2020
duration: a weekend; full recovery took longer, reportedly until 19 August
began: 2020-08-14

summary: |-
  Medalla was a public test network for the second version of Ethereum; no real money was at stake. The report is by the makers
  of Prysm, one of the programs that participants ran. On 14 August 2020 the network ran into trouble. The incident lasted a weekend, and
  full recovery took longer, reportedly until 19 August. The report is dated 18 August, a day before that. We could only read its opening;
  read the report itself before you write.

sources:
  - what: The opening of the publisher’s post
    url: https://medium.com/prysmatic-labs/eth2-medalla-testnet-incident-f7fbc3cc934a
    read: opening
    copy: publisher
  - what: Retellings by others
    read: in part
    copy: retelling
