-- Changes no table. A database that has this migration holds true times, or its operator declined to mend them
-- (prisma/upgrade/times). It also keeps out older versions, which would write shifted times again.
SELECT;
