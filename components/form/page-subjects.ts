import { type Change, clusterSubjects, concerns, type Subject } from '@/lib/core/changes/subjects';

/** Every page has the user's role and the notices about Deck and about approvals. */
const FRAME: Subject[] = ['users', 'settings', 'approvals'];

/** What the server renders into pages, by their address. The first match counts, and its group names the cluster. */
const PAGES: [address: RegExp, subjects: Subject[]][] = [
  [/^\/clusters\/[^/]+\/move/, [...clusterSubjects, 'hosts']],
  [/^\/clusters\/(?:new|take-over)$/, ['clusters', 'hosts', 'packages']],
  [/^\/clusters\/(?:new\/)?([^/]+)/, [...clusterSubjects, 'hosts', 'packages']],
  [/^\/clusters/, ['clusters', 'runs', 'health', 'alerts']],
  [/^\/runs/, ['clusters', 'runs', 'backups']],
  [/^\/hosts/, ['clusters', 'runs', 'hosts']],
  [/^\/packages/, ['clusters', 'packages']],
  [/^\/alerts/, ['clusters', 'alerts']],
  [/^\/settings/, ['clusters', 'backups', 'hosts']],
  [/^\/audit/, ['audit']],
];

/** Returns whether a change outdates the page at `path`. `clusterId` is its cluster, if the address does not name it. */
export function outdatesPage(change: Change, path: string, clusterId?: string): boolean {
  if (FRAME.includes(change.subject)) return true;
  const [address, shown] = PAGES.find(([each]) => each.test(path)) ?? [];
  return shown?.includes(change.subject) === true && concerns(change, clusterId ?? address?.exec(path)?.[1]);
}
