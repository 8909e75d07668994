-- The interval of a span's checks says how exact its times are. It is unknown for existing spans.
ALTER TABLE "ServiceSpan" ADD COLUMN "everySeconds" INTEGER;
