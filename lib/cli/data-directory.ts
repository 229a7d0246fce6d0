import { existsSync, lchownSync, lstatSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { show, visible } from '@/lib/core/show';
import { installDir, isBuilt } from './installation';
import type { Flags } from './usage';
import { UsageError } from './usage-error';

/** Where `deck service` puts the data. */
export const SERVICE_DATA = '/var/lib/deck';

/** Resolves links in the part of a path that exists. */
const real = (file: string): string =>
  existsSync(file) ? realpathSync(file) : path.join(real(path.dirname(file)), path.basename(file));

function defaultDirectory(): string {
  if (!isBuilt) return path.join(installDir, 'data');
  const base = process.env.XDG_DATA_HOME;
  const standard = path.join(homedir(), '.local/share/dolphindb-deck');
  if (!base) return standard;
  const directory = path.resolve(base, 'dolphindb-deck');
  if (path.isAbsolute(base)) return directory;
  // The data may be in either directory, and the wrong one would open an empty Deck.
  throw new UsageError({
    en: `XDG_DATA_HOME is a relative path, so Deck cannot tell where its data is. Set DECK_DATA to the absolute path of the data directory. If you have used Deck before, look in ${visible(directory)} and ${visible(standard)}.`,
    zh: `XDG_DATA_HOME 是相对路径，Deck 无法确定数据的位置。请将 DECK_DATA 设为数据目录的绝对路径。如果此前用过 Deck，请查看 ${visible(directory)} 和 ${visible(standard)}。`,
  });
}

/** Returns the absolute data directory: `--data`, DECK_DATA or the default. Throws if it is ambiguous, or an upgrade would delete it. */
export function dataDirectory({ data }: Flags): string {
  const directory = path.resolve(data || process.env.DECK_DATA || defaultDirectory());
  if (isBuilt && `${real(directory)}/`.startsWith(`${real(installDir)}/`))
    throw new UsageError({
      en: `${show(directory)} is inside Deck's installation directory, which is replaced when you upgrade Deck. Choose a data directory outside the installation directory.`,
      zh: `${show(directory)} 位于 Deck 的安装目录中，升级 Deck 时会被替换。请选择安装目录之外的数据目录。`,
    });
  return directory;
}

/** Returns the data directory of a Deck that has been set up. With PostgreSQL, the directory holds no database. */
export function existingDataDirectory(flags: Flags): string {
  const directory = dataDirectory(flags);
  return process.env.DECK_DATABASE_URL && existsSync(directory) ? directory : directoryWithFile(flags);
}

/** Returns the data directory; throws when it holds no database file. */
export function directoryWithFile(flags: Flags): string {
  const directory = dataDirectory(flags);
  if (statSync(path.join(directory, 'deck.db'), { throwIfNoEntry: false })) return directory;
  const hint = directory !== SERVICE_DATA && existsSync(SERVICE_DATA) ? ` ${SERVICE_DATA}` : ' DIR';
  throw new UsageError({
    en: `there is no Deck database in ${show(directory)}. Name the data directory with --data${hint}.`,
    zh: `${show(directory)} 中没有 Deck 的数据库。请用 --data${hint} 指定数据目录。`,
  });
}

/** Deck's own entries in the data directory. Other files there must be left alone. */
const OWN_ENTRY = /^(deck\.(db|lock).*|key(\.before-.*)?|packages|backups|replaced-.*)$/;

function chownTree(file: string, uid: number, gid: number): void {
  const found = lstatSync(file, { throwIfNoEntry: false });
  if (found?.uid === 0) lchownSync(file, uid, gid);
  if (found?.isDirectory()) for (const name of readdirSync(file)) chownTree(path.join(file, name), uid, gid);
}

/** At exit, gives the files created under sudo to the directory's owner. Otherwise the service could not start again. */
export function keepOwner(directory: string): void {
  if (process.getuid?.() !== 0 || !existsSync(directory)) return;
  const { uid, gid } = statSync(directory);
  if (uid === 0) return;
  const { DECK_BACKUP_DIR, DECK_KEY_FILE } = process.env;
  const created = [DECK_BACKUP_DIR, DECK_KEY_FILE].flatMap((file) =>
    file && !existsSync(file) ? [file] : [],
  );
  process.once('exit', () => {
    const own = readdirSync(directory).filter((name) => OWN_ENTRY.test(name));
    for (const file of [...own.map((name) => path.join(directory, name)), ...created])
      chownTree(file, uid, gid);
  });
}
