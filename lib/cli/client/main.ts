import { instantOf, readDate } from '@/lib/core/input/typed-date';
import type { Locale } from '@/lib/core/text';
import { resolve } from '../commands/resolve';
import type { Flags } from '../usage';
import { UsageError } from '../usage-error';
import { Api } from './api';
import { connectionOf, warnIfUnencrypted } from './connection';
import { EXIT, Failure } from './failure';
import { Output } from './output';
import { reportOpen } from './still-open';
import { withoutStartTime } from './unscheduled';

function checkFlags(name: string, flags: Flags): void {
  const returnsAtOnce = /^(run$|runs resume|maintenance)/.test(name) && !flags.wait && !flags['dry-run'];
  if (flags['fail-on-warning'] && returnsAtOnce)
    throw new UsageError({ en: '--fail-on-warning needs --wait', zh: '--fail-on-warning 须与 --wait 同用' });
  if (flags.timeout !== undefined && !/^\d{1,8}$/.test(flags.timeout))
    throw new UsageError({
      en: '--timeout must be a whole number of seconds, such as 600',
      zh: '--timeout 须为整数秒，例如 600',
    });
  if (!/^[ -~]{1,200}$/.test(flags['idempotency-key'] ?? '-'))
    throw new UsageError({
      en: '--idempotency-key must be 1 to 200 ASCII characters, such as deploy-42',
      zh: '--idempotency-key 须为 1 到 200 个 ASCII 字符，例如 deploy-42',
    });
}

/** Deck does not know this computer's time zone. What is not a time goes on as typed, and Deck says why. */
function withOffset(flags: Flags): Flags {
  const typed = flags['start-at'] ?? '';
  const at = readDate(typed)?.offset ? undefined : instantOf(typed);
  return at === undefined ? flags : { ...flags, 'start-at': new Date(at).toISOString() };
}

/** Runs a command against a running Deck and returns its exit code. Throws `UsageError`. */
export async function runClient(words: string[], given: Flags, locale: Locale): Promise<number> {
  const flags = withOffset(given);
  const { command, args } = resolve(words, flags);
  const { name } = command;
  if (command.kind !== 'client') throw new Error(`${name} is not a client command`);
  const [argument = ''] = args;
  checkFlags(name, flags);
  const out = new Output(flags.json ?? false, locale, { flags: command.flags });
  const connection = await connectionOf(flags);
  warnIfUnencrypted(connection.url, out);
  // A warning changes only the exit code, so that the command still does what follows a successful run.
  let success: number = EXIT.ok;
  const onWarning = (): void => {
    if (flags['fail-on-warning']) success = EXIT.problem;
  };
  const takesStartTime = command.flags.includes('start-at');
  const api = new Api(connection, {
    reviver: takesStartTime ? undefined : withoutStartTime,
    subject: out.subject,
    note: flags.note,
    notify: (notice) => out.progress(notice),
  });
  const context = { api, out, flags, args, onWarning, started: new Set<string>() };
  const code = await (await command.load())(argument, context).catch((error: unknown) => {
    if (!(error instanceof Failure)) throw error;
    out.problem(error.shown);
    out.result({ error: error.problem });
    return error.exitCode;
  });
  const status = argument || flags.cluster ? 'one' : 'all';
  const open =
    code === EXIT.noAccess ? [] : await reportOpen(context, name === 'status' ? status : undefined);
  out.end(open.length > 0 ? { open } : {});
  return code === EXIT.ok ? success : code;
}
