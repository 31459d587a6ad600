# An entry of the glossary. concept.ts explains the fields.

name: Blast radius and static stability

definition: >-
  How much one fault can take down. You limit it with independent parts (cells), staged rollouts that stop when the
  first stage goes wrong, and repair tools that don’t depend on what they repair. A part is statically stable if it
  keeps running on its last known good state when its controller is gone, so the part that serves users (the data plane)
  survives the loss of the part that configures it (the control plane).

atWorkWhere: one change, or one shared part, takes down everything at once, including the means of repair

goesWrong: >-
  A chain of gyms opens its doors with an app that asks the head office for permission on every visit. The head office
  sends a new permission list to all 90 gyms in the same minute; it has a missing comma, the door units reject it, and
  having thrown the old list away they stay shut. Technicians need a badge to enter the server room, and the badge
  reader is a door unit. Three decisions turned one comma into 90 closed gyms: no gym received the list first, no unit
  kept yesterday’s, and the fix depended on the very thing that was broken.

startWith: outage-postmortem
incidents: [cloudflare-2023-10-30, cloudflare-2023-11-02, firefox-addons-2019-05-04, aws-s3-2017-02-28]

source:
  what: >-
    Jim Gray, “Why Do Computers Stop and What Can Be Done About It?”; for the term “static stability”, Becky Weiss and
    Mike Furr, “Static Stability Using Availability Zones”
  where: Tandem Technical Report 85.7, 1985; The Amazon Builders’ Library

confusedWith:
  - id: failure-models
    difference: >-
      Correlated failure is something the model left out; blast radius is how far the design lets it spread, whatever it
      was.
  - id: failure-detectors
    difference: >-
      Noticing late is a detector problem. Knowing immediately but being unable to act, because the tools are down too,
      is blast radius.
  - id: overload
    difference: >-
      Overload spreads as load moves to the next machine. Blast radius asks which boundaries would stop it, or any other
      fault.
