import type { ConfigChange, DocumentKind } from '@/lib/core/config/document';
import { addEntry, removeEntry, setEntry } from '@/lib/core/config/edit';
import { matchOf } from '@/lib/core/config/expand';
import { sameValue } from '@/lib/core/config/same-value';
import { AppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import type { Role } from '@/lib/core/topology/spec';
import { compareClusters, type Side } from './compare';
import { configuredNodes, type NodeSetting, namedEntries, readerOf } from './settings';
import { lockWords } from './words';

interface Edit {
  name: string;
  /** Absent for a removal. */
  setting: NodeSetting | undefined;
  /** The nodes that take it. */
  chosen: string[];
  /** The other nodes that read the file. They keep their values. */
  others: string[];
}

/** An older server may know only a parameter's old name, so the new line keeps the source's spelling. */
const spelling = (name: string, { entry }: NodeSetting): string =>
  entry?.key.slice(entry.key.indexOf('.') + 1).trim() ?? name;

function withValue(kind: DocumentKind, text: string, edit: Edit, setting: NodeSetting): string {
  const { name, chosen, others } = edit;
  const { value } = setting;
  const read = readerOf(text);
  const entryOf = (alias: string): NodeSetting['entry'] => read(alias).get(name)?.entry;
  const shared = new Set(others.map(entryOf));
  const key = spelling(name, setting);
  let result = text;
  for (const [entry, aliases] of groupBy(chosen, entryOf)) {
    if (entry && sameValue(entry.value, value)) continue;
    if (shared.has(entry))
      for (const alias of aliases) result = addEntry(kind, result, `${alias}.${key}`, value);
    else if (entry) result = setEntry(kind, result, entry.key, value, entry.line);
    else result = addEntry(kind, result, key, value);
  }
  return result;
}

/** Overridden and repeated lines go too, or they would take effect. */
function withoutValue(kind: DocumentKind, text: string, { name, chosen, others }: Edit): string {
  const removed = namedEntries(text)
    .filter((entry) => entry.name === name && chosen.some((alias) => matchOf(entry, alias)))
    .reduceRight((left, { key, line }) => removeEntry(kind, left, key, line), text);
  const before = readerOf(text);
  const after = readerOf(removed);
  return others.reduce((left, alias) => {
    const kept = before(alias).get(name);
    if (!kept || kept.value === after(alias).get(name)?.value) return left;
    return addEntry(kind, left, `${alias}.${spelling(name, kept)}`, kept.value);
  }, removed);
}

const noDifference: Text = { en: 'It does not differ for this role.', zh: '该角色的此参数没有差异。' };

const refusal = (name: string, why: Text): AppError =>
  new AppError('CONFIG-NOT-PROMOTED', {
    en: `Deck cannot promote ${show(name)}. ${why.en}`,
    zh: `Deck 无法同步 ${show(name)}。${why.zh}`,
    remedy: {
      en: 'Compare the clusters again, and leave this parameter out.',
      zh: '请重新比较两个集群，并去掉该参数。',
    },
  });

/** Returns the edits that give the target's nodes the source's values. Pure. Throws CONFIG-NOT-PROMOTED. */
export function promotedDocuments(
  source: Side,
  target: Side,
  ticked: { role: Role; name: string }[],
): ConfigChange['documents'] {
  const { differences } = compareClusters(source, target);
  const from = configuredNodes(source.config);
  const to = configuredNodes(target.config);
  const wanted = ticked.map(({ role, name }) => {
    const row = differences.find((each) => each.role === role && each.name === name);
    if (!row || row.locked) throw refusal(name, row?.locked ? lockWords[row.locked] : noDifference);
    const setting = from.find(({ alias }) => alias === row.source[0]?.nodes[0])?.settings.get(name);
    return { name, setting, aliases: row.target.flatMap(({ nodes }) => nodes) };
  });
  // Data and compute nodes that get the same value can share a line.
  const groups = [...groupBy(wanted, ({ name, setting }) => JSON.stringify([name, setting?.value])).values()];
  return target.config.documents.flatMap(({ key, kind, text: base, hash }) => {
    const readers = to.filter((node) => node.key === key).map(({ alias }) => alias);
    const text = groups.reduce((left, group) => {
      const [{ name, setting }] = group;
      const chosen = readers.filter((alias) => group.some(({ aliases }) => aliases.includes(alias)));
      const edit = { name, setting, chosen, others: readers.filter((alias) => !chosen.includes(alias)) };
      return setting ? withValue(kind, left, edit, setting) : withoutValue(kind, left, edit);
    }, base);
    return text === base ? [] : [{ key, text, baseHash: hash }];
  });
}
