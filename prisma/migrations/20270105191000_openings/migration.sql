ALTER TABLE "KataVersion" ADD COLUMN "opening" TEXT;
