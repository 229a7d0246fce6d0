import { kindOf } from '@/lib/core/config/edit-session';
import { type EntryChange, entryChanges } from '@/lib/core/config/merge';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { parseSite } from '@/lib/core/config/site';
import { groupBy } from '@/lib/core/group-by';
import { NO_NEWLINE } from '@/lib/runs/diff';
import type { DocumentDiff, RevisionEdit } from './types';

/** These follow from the node list, whose change is listed instead. */
const FROM_NODES = ['localSite', 'controllerSite', 'sites'];

function changesIn({ key, lines }: DocumentDiff): EntryChange[] {
  const side = (wanted: string): string =>
    lines.flatMap(({ op, text }) => (op === wanted ? text.replace(NO_NEWLINE, '') : [])).join('\n');
  return entryChanges(kindOf(key), side('remove'), side('add'));
}

/** Returns the nodes that joined, left or moved, each with its address. */
function nodeEdits(rows: EntryChange[]): RevisionEdit[] {
  const sites = rows.flatMap((row) => {
    const site = parseSite(row.name);
    return site ? { ...row, alias: site.alias, address: `${site.host}:${site.port}` } : [];
  });
  return [...groupBy(sites, ({ alias }) => alias)].map(([name, own]) => {
    const was = own.find(({ before }) => before !== undefined);
    const is = own.find(({ after }) => after !== undefined);
    // If the address is the same, another column has changed, so that is shown instead.
    return was === is
      ? { name, before: was?.before, after: is?.after }
      : { name, before: was?.address, after: is?.address };
  });
}

/** Returns what a revision's diffs change: nodes, then settings. An edit of several files counts once, and secrets are masked. */
export function editsOf(diffs: readonly DocumentDiff[]): RevisionEdit[] {
  const nodes = nodeEdits(diffs.filter(({ key }) => key === 'cluster.nodes').flatMap(changesIn));
  const wholeNodes = new Set(nodes.filter(({ before, after }) => !before || !after).map(({ name }) => name));
  const settings = diffs
    .filter(({ key }) => key !== 'cluster.nodes' && !wholeNodes.has(key.split(':')[1] ?? ''))
    .flatMap((diff) => changesIn(diff).map((change) => ({ change, key: diff.key })))
    .filter(({ change }) => nodes.length === 0 || !FROM_NODES.includes(change.name));
  const alike = groupBy(settings, ({ change, key }) => JSON.stringify([kindOf(key), change]));
  const edits = [...alike.values()].map(([{ change, key }, ...others]): RevisionEdit => {
    const kind = kindOf(key);
    const isOwn = kind === 'controller.cfg' || kind === 'agent.cfg';
    return { ...change, ...(isOwn && { where: others.length > 0 ? kind : key.split(':')[1] }) };
  });
  return hideSecrets([...nodes, ...edits]);
}
