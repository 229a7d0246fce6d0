import 'server-only';
import pino from 'pino';
import { env } from './env';
import { setUnexpectedLog } from './errors/unexpected';
import { singleton } from './singleton';

/** Sends unexpected errors to the log. Importing this module calls it. */
export const captureUnexpected = (): void =>
  setUnexpectedLog((err, code) => logger().error({ err, code }, 'unexpected error'));
captureUnexpected();

/** Returns the process's structured logger. Fields that could hold secrets are redacted. */
export function logger() {
  return singleton('logger', () =>
    pino({
      level: env().DECK_LOG_LEVEL,
      base: null,
      redact: {
        paths: [
          'password',
          '*.password',
          '*.privateKey',
          '*.passphrase',
          '*.sudoPassword',
          'err.options.args',
        ],
        censor: '[cut]',
      },
    }),
  );
}
