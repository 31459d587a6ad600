-- CreateTable
CREATE TABLE "Win" (
    "accountId" UUID NOT NULL,
    "kata" TEXT NOT NULL,
    "level" TEXT NOT NULL,
    "moves" TEXT[],
    "moveCount" INTEGER NOT NULL,
    "wonAt" TIMESTAMPTZ(3) NOT NULL,
    "firstWonAt" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "Win_pkey" PRIMARY KEY ("accountId","kata","level")
);

-- AddForeignKey
ALTER TABLE "Win" ADD CONSTRAINT "Win_accountId_fkey" FOREIGN KEY ("accountId") REFERENCES "Account"("id") ON DELETE RESTRICT ON UPDATE CASCADE;
