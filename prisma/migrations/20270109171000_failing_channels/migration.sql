-- Since when a channel has accepted no message, and its last error.
ALTER TABLE "NotificationChannel" ADD COLUMN "failingSince" TIMESTAMPTZ(3), ADD COLUMN "error" TEXT;
