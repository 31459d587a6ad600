-- Unlogged, because a row lives for seconds: a class that types must not write to the log or wait for the disk.
CREATE UNLOGGED TABLE "Inspection" (
    "accountId" UUID NOT NULL,
    "id" UUID NOT NULL,
    "kata" TEXT NOT NULL,
    "language" TEXT NOT NULL,
    "fromMemory" BOOLEAN NOT NULL,
    "state" "JudgingState" NOT NULL DEFAULT 'queued',
    "source" BYTEA,
    "answer" TEXT,
    "busyUntil" TIMESTAMPTZ(6) NOT NULL,

    CONSTRAINT "Inspection_pkey" PRIMARY KEY ("accountId")
);
