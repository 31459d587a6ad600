# Learners read this before they answer. ../incident.ts explains the fields.

title: Roblox return to service 10/28–10/31 2021
publisher: Roblox
url: https://about.roblox.com/newsroom/2022/01/roblox-return-to-service-10-28-10-31-2021/

otherUrls:
  - https://blog.roblox.com/2022/01/roblox-return-to-service-10-28-10-31-2021/
  - https://blog.roblox.com/2021/10/update-recent-service-outage/

published: January 2022
duration: 73 hours
began: 2021-10-28

summary: |-
  Roblox runs its games on more than 18,000 servers with 170,000 containers. On the afternoon of 28 October 2021 (local time)
  it ran into trouble: at 16:35 half of the usual players were online, and then none. Two attempts to bring it back, both begun on 29
  October, did not last. At 15:51 on 30 October things began to improve. On 31 October players were let back in, about a tenth at a time.
  At 16:45 everyone could play, after 73 hours. No user data was lost. The report was published the following January.

sources:
  - what: The publisher’s report
    url: https://about.roblox.com/newsroom/2022/01/roblox-return-to-service-10-28-10-31-2021/
    read: whole
    copy: archive
