import { rm } from 'node:fs/promises';
import path from 'node:path';
import { keepingLayout } from '@/lib/core/config/layout';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { AppError } from '@/lib/core/errors/errors';
import { writeFiles } from '../write-files';
import { type ConfigFile, compare, plain, writeLock } from './config-files';
import type { Context } from './context';
import { EXIT, failure } from './failure';

/** Keeps the local comments of a file that the Raft group stores without any. */
function pulledText({ live, local }: ConfigFile): string {
  const text = plain(live.text);
  return live.source === 'group' && local ? keepingLayout(live.kind, hideSecrets(plain(local)), text) : text;
}

const wouldLoseEdits = (files: string[]) =>
  new AppError('CLIENT-LOCAL-EDITS', {
    en: 'Deck did not download the cluster’s config files, because the download would overwrite these local files, which you have edited.',
    zh: '未拉取集群的配置文件，因为拉取会覆盖您对下列本地文件的修改。',
    seen: files.join('\n'),
    remedy: {
      en: 'Commit your edits or copy them elsewhere. Then run "deck config pull" with --force, and make the edits again.',
      zh: '请先提交或备份您的修改，再执行“deck config pull --force”，然后重新修改。',
    },
  });

/** Saves the cluster's files with secrets masked. A local edit is kept, unless --force discards it. */
export async function pull(directory: string, context: Context): Promise<number> {
  const { out, flags } = context;
  const { lock, files, extra } = await compare(directory, context, true);
  const differing = files.filter(({ same }) => !same);
  // Delete only files that Deck wrote.
  const removed = extra.filter(({ file }) => Object.hasOwn(lock.files, file));
  const clashes = [...differing.filter(({ moved }) => moved), ...removed].filter(({ edited }) => edited);
  if (clashes.length > 0 && !flags.force)
    throw failure(wouldLoseEdits(clashes.map(({ file }) => file)), EXIT.rejected);
  const kept = flags.force ? [] : differing.filter(({ edited }) => edited);
  const written = differing.filter((each) => !kept.includes(each));
  await writeFiles(directory, Object.fromEntries(written.map((each) => [each.file, pulledText(each)])));
  for (const { file } of removed) await rm(path.join(directory, file));
  await writeLock(directory, {
    ...lock,
    files: Object.fromEntries(files.map((each) => [each.file, each.liveHash])),
  });
  for (const { file } of written) out.line({ en: `Saved ${file}`, zh: `已保存 ${file}` });
  for (const { file } of removed) out.line({ en: `Deleted ${file}`, zh: `已删除 ${file}` });
  for (const { file } of kept)
    out.line({ en: `Kept your edits to ${file}`, zh: `已保留您对 ${file} 的修改` });
  if (differing.length + removed.length === 0) out.line({ en: 'Already up to date.', zh: '已是最新。' });
  const names = (list: { file: string }[]) => list.map(({ file }) => file);
  out.result({ cluster: lock.cluster, saved: names(written), deleted: names(removed), kept: names(kept) });
  return EXIT.ok;
}
