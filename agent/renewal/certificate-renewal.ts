import type { ClockOffset } from "@/agent/connection/clock-offset";
import type { ConsoleLink } from "@/agent/connection/console-link";
import { every } from "@/agent/every";
import type { Identity } from "@/agent/join/identity";
import { log } from "@/agent/log";
import { isDue, renewCertificate } from "@/agent/renewal/renew-certificate";
import { DebouncedJob } from "@/agent/watch/debounced-job";
import { HOUR_MS } from "@/common/time-units";

const CHECK_EVERY_MS = HOUR_MS;

/** Renews this server's certificate when it is due. Checks every hour and when triggered. */
export class CertificateRenewal {
  #identity: Identity;
  readonly #job: DebouncedJob;
  readonly #stopTimer: () => void;

  constructor(
    identity: Identity,
    private readonly link: ConsoleLink,
    private readonly clock: ClockOffset,
  ) {
    this.#identity = identity;
    this.#job = new DebouncedJob(
      () => this.#renewIfDue(),
      (error) => log.warn({ err: error }, "the certificate was not renewed, it is tried again"),
    );
    this.#stopTimer = every(CHECK_EVERY_MS, () => this.#job.trigger());
  }

  trigger(): void {
    this.#job.trigger();
  }

  stop(): void {
    this.#stopTimer();
    this.#job.stop();
  }

  async #renewIfDue(): Promise<void> {
    const { offsetMs } = this.clock.best();
    if (!this.link.connected || offsetMs === null) return;
    if (!isDue(this.#identity.certificate, Date.now() - offsetMs)) return;
    this.#identity = await renewCertificate(this.#identity, this.link);
    log.info("the certificate was renewed");
  }
}
