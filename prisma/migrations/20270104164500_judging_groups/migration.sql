CREATE TABLE "JudgingGroup" (
    "name" TEXT NOT NULL,
    "servedMs" DOUBLE PRECISION NOT NULL,
    "jobMs" DOUBLE PRECISION,

    CONSTRAINT "JudgingGroup_pkey" PRIMARY KEY ("name")
);

CREATE TABLE "JudgingClock" (
    "id" INTEGER NOT NULL DEFAULT 1,
    "examMs" DOUBLE PRECISION NOT NULL,
    "cohortMs" DOUBLE PRECISION NOT NULL,
    "examJobs" INTEGER NOT NULL,
    "cohortBegunAt" TIMESTAMPTZ(6),

    CONSTRAINT "JudgingClock_pkey" PRIMARY KEY ("id")
);
