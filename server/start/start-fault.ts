/**
 * Why the console cannot start. The message is for the administrator: what is wrong, and what to do. It is printed without a
 * stack trace.
 */
export class StartFault extends Error {
  override name = "StartFault";
  /** The fault can pass without a change of settings, for example a port that is in use. */
  readonly canPass: boolean;

  constructor(message: string, { canPass = false, cause }: { canPass?: boolean; cause?: unknown } = {}) {
    super(message, { cause });
    this.canPass = canPass;
  }
}

/**
 * Exit codes for systemd: understudy.service is restarted after 1, and not after 78 (EX_CONFIG), because only an administrator
 * can correct a setting.
 */
export const exitCodeOf = (thrown: unknown): number =>
  thrown instanceof StartFault && !thrown.canPass ? 78 : 1;
