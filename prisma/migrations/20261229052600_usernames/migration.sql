-- AlterTable
ALTER TABLE "Invitation" ADD COLUMN     "username" TEXT;
