import { isAppError } from '@/lib/core/errors/errors';
import { errnoText } from '@/lib/core/errors/system-errors';
import { show } from '@/lib/core/show';
import { type Locale, pick } from '@/lib/core/text';
import { readArguments, scanArguments } from './commands/arguments';
import { resolve } from './commands/resolve';
import { printable } from './printable';
import { UsageError } from './usage-error';

async function run(argv: string[]): Promise<number> {
  if (argv[0] === '__complete')
    return (await import('./completion/candidates')).printCandidates(argv.slice(1));
  const { words, flags } = readArguments(argv);
  const locale = flags.lang === 'zh' ? 'zh' : 'en';
  if (flags.help) return (await import('./help/main')).printHelp(words, flags, locale);
  // `upgrade prod --version 3.00.2` must not look like a success.
  if (flags.version && words[0] !== 'upgrade') return (await import('./version')).printVersion();
  if ((flags.lang ?? locale) !== locale)
    throw new UsageError({ en: '--lang must be en or zh', zh: '--lang 只能是 en 或 zh' });
  const { command, args } = resolve(words, flags);
  if (command.kind === 'client') return (await import('./client/main')).runClient(words, flags, locale);
  // The database, the key and backups are for this user alone.
  if (command.kind === 'server') process.umask(0o077);
  const call = { argument: args[0], args, flags, locale } as const;
  // Help reads the table of commands, so the table cannot import it.
  const showHelp = async (): Promise<number> => (await import('./help/main')).help(call);
  try {
    return await (await command.load())({ ...call, showHelp });
  } catch (error) {
    if (command.kind !== 'server' || !isAppError(error)) throw error;
    const { defaultRemedy } = await import('@/lib/core/remedies/remedies');
    process.stderr.write(`deck: ${printable(pick(error.text, locale))}\n`);
    const remedy = error.detail.remedy ?? defaultRemedy(error.code);
    if (remedy) process.stderr.write(`  ${printable(pick(remedy, locale))}\n`);
    return 1;
  }
}

const REASONS: Record<string, string> = {
  ENOSPC: 'no space left on the disk',
  ELOOP: 'is a symbolic link; Deck does not write files through symbolic links',
};

function explain(error: unknown, locale: Locale): string {
  if (!(error instanceof Error)) return String(error);
  if (error instanceof UsageError) return pick(error.text, locale);
  const { code, path } = error as NodeJS.ErrnoException;
  if (code !== undefined && path !== undefined)
    return `${show(path)}: ${REASONS[code] ?? errnoText(code) ?? code}`;
  return error.stack ?? error.message;
}

// After `deck … | head`, the command still finishes its work and exits with its own code.
for (const stream of [process.stdout, process.stderr])
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
  });

try {
  process.exitCode = await run(process.argv.slice(2));
} catch (error) {
  const locale = scanArguments(process.argv.slice(2)).flags.lang === 'zh' ? 'zh' : 'en';
  process.stderr.write(`${printable(explain(error, locale))}\n`);
  process.exitCode = 2;
}
