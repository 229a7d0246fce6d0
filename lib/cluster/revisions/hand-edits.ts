// Entries that were changed outside Deck, and what a run does with them. Pure.
import type { ConfigDocument } from '@/lib/core/config/document';
import { matchesAlias } from '@/lib/core/config/expand';
import { type EntryChange, entryChanges, valuesIn } from '@/lib/core/config/merge';
import { hideSecrets } from '@/lib/core/config/secret-values';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { show } from '@/lib/core/show';
import { counted, type Text } from '@/lib/core/text';
import type { HandEdit } from '@/lib/runs/outline-view';
import { documentOf } from './documents';
import { effectOf } from './restart-needs';
import type { OverwrittenEdit } from './types';

/** Returns the entries of a file that differ from the applied revision, and that `written` leaves as they are. */
export function keptEdits(
  applied: readonly ConfigDocument[],
  { key, text }: Pick<ConfigDocument, 'key' | 'text'>,
  written = text,
): EntryChange[] {
  const stored = applied.find((each) => each.key === key);
  if (!stored) return [];
  const values = valuesIn(stored.kind, written);
  return entryChanges(stored.kind, stored.text, text).filter(({ name, after }) => values.get(name) === after);
}

/** A config file as it is in the cluster, and what a run does with it. */
export interface LiveFile {
  key: string;
  text: string;
  /** Absent if the Raft group holds it. */
  host?: string | undefined;
  /** What the run writes in its place. */
  written?: string | undefined;
  /** The run's revision records what is written. */
  isRecorded: boolean;
  /** The nodes that the run starts. */
  starts: ReadonlySet<string>;
  /** The nodes get it from a controller that may still hold an older copy. */
  isCached: boolean;
}

function readersOf(applied: readonly ConfigDocument[], { key, text }: LiveFile): (entry: string) => string[] {
  const live = documentOf(key, text);
  const { restart } = effectOf(
    applied,
    applied.map((each) => (each.key === key ? live : each)),
  );
  return (entry) => {
    const dot = key === 'cluster.cfg' ? entry.indexOf('.') : -1;
    const name = key === 'cluster.nodes' ? key : entry.slice(dot + 1);
    return restart
      .filter(
        ({ alias, names }) => names.includes(name) && (dot < 0 || matchesAlias(entry.slice(0, dot), alias)),
      )
      .map(({ alias }) => alias);
  };
}

function changeText(edit: EntryChange): Text {
  const name = show(edit.name);
  const [was, is] = [edit.before, edit.after].map((value) =>
    value === undefined ? value : show(value.replaceAll('\n', ', ') || '""'),
  );
  if (was === undefined) return { en: `${name} was added, as ${is}`, zh: `新增了 ${name}，值为 ${is}` };
  if (is === undefined)
    return { en: `${name} was removed (it was ${was})`, zh: `删除了 ${name}（原为 ${was}）` };
  return { en: `${name} was changed from ${was} to ${is}`, zh: `${name} 由 ${was} 改为 ${is}` };
}

function placeText(key: string, host: string | undefined): Text {
  const { kind } = documentOf(key, '');
  return host
    ? { en: `${kind} on ${host}`, zh: `${host} 上的 ${kind}` }
    : { en: `${kind} in the Raft group`, zh: `Raft 组中的 ${kind}` };
}

const MAX_NAMED = 6;

function effectText(aliases: string[], isCached: boolean): Text {
  if (aliases.length === 0)
    return { en: 'This run restarts no node that reads it.', zh: '本任务不会重启读取该项的节点。' };
  const { en, zh } =
    aliases.length > MAX_NAMED
      ? { en: `${aliases.length} nodes`, zh: `${aliases.length} 个节点` }
      : { en: aliases.join(', '), zh: aliases.join('、') };
  return isCached
    ? {
        en: `This run activates it on ${en}, if the controller has loaded the file since.`,
        zh: `若控制节点此后已加载该文件，本任务会使其在 ${zh} 上生效。`,
      }
    : { en: `This run activates it on ${en}.`, zh: `本任务会使其在 ${zh} 上生效。` };
}

/** Returns the edits of a file that the run adopts or activates, with secrets masked. */
export function handEditsIn(applied: readonly ConfigDocument[], file: LiveFile): HandEdit[] {
  const { key, host, written, isRecorded, starts, isCached } = file;
  const edits = keptEdits(applied, file, written);
  if (edits.length === 0) return [];
  const readers = readersOf(applied, file);
  const adopted = isRecorded && written !== undefined;
  const where = placeText(key, host);
  const fate = adopted
    ? { en: 'The new revision adopts it.', zh: '新修订将采纳此项。' }
    : { en: 'No revision has it.', zh: '此项不在任何修订中。' };
  return hideSecrets(edits).flatMap((edit) => {
    const activatedOn = readers(edit.name).filter((alias) => starts.has(alias));
    if (!adopted && activatedOn.length === 0) return [];
    const change = changeText(edit);
    const effect = effectText(activatedOn, isCached);
    const text = {
      en: `${where.en}: ${change.en}. ${fate.en} ${effect.en}`,
      zh: `${where.zh}：${change.zh}。${fate.zh}${effect.zh}`,
    };
    return { ...edit, file: key, ...(host && { host }), adopted, activatedOn, text };
  });
}

/** Returns a sentence for each edit, with secrets masked. The same edit on several hosts gets one. */
export function editSentences(edits: OverwrittenEdit[]): Text[] {
  const alike = groupBy(hideSecrets(edits), ({ key, host, name, before, after }) =>
    JSON.stringify([documentOf(key, '').kind, !host, name, before, after]),
  );
  return [...alike.values()].map((all) => {
    const where = placeText(all[0].key, [...new Set(all.map(({ host }) => host))].join(', '));
    const change = changeText(all[0]);
    return { en: `${where.en}: ${change.en}.`, zh: `${where.zh}：${change.zh}。` };
  });
}

/** Returns the hazard of overwriting these edits, if there are any. */
export function overwriteFindings(edits: OverwrittenEdit[]): Finding[] {
  if (edits.length === 0) return [];
  const all = editSentences(edits);
  const named = all.slice(0, MAX_NAMED);
  return [
    finding.warning('CONFIG-HAND-EDIT', {
      en: `This run overwrites ${counted(all.length, 'hand edit')}. ${named.map(({ en }) => en).join(' ')}`,
      zh: `本任务会覆盖 ${all.length} 处手工修改。${named.map(({ zh }) => zh).join('')}`,
      ...(all.length > MAX_NAMED && { seen: all.map(({ en }) => en).join('\n') }),
      accept: 'read',
      covers: edits.flatMap((edit) => editSentences([edit])).map(({ en }) => en),
      remedy: {
        en: 'To keep an edit, first adopt it under Config → Drift. If you go on, the run’s log lists what was overwritten.',
        zh: '如需保留，请先在“配置 → 配置漂移”中采纳。若继续执行，被覆盖的内容会记入任务日志。',
        targets: ['page drift'],
      },
    }),
  ];
}
