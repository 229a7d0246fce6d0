// What a change is about. Pages and queries that show a subject are read again when it changes (ADR 098).

/** What an operation may have changed on its cluster. */
export const clusterSubjects = [
  'clusters',
  'runs',
  'config',
  'data',
  'accounts',
  'backups',
  'health',
] as const;

export const subjects = [
  ...clusterSubjects,
  ...(['alerts', 'approvals', 'hosts', 'packages', 'users', 'settings', 'audit'] as const),
];

export type Subject = (typeof subjects)[number];

export interface Change {
  subject: Subject;
  /** Without it, the change may concern any cluster. It may also hold ids of other things. */
  clusters?: string[] | undefined;
  /** In ms, on the local clock. */
  at: number;
}

/** A change on its way to a browser, whose clock may differ. */
export interface SentChange extends Omit<Change, 'at'> {
  ageMs: number;
  /** The requests that read the subject. */
  readers: string[];
}

const MOST_CLUSTERS = 50;

export const concerns = ({ clusters }: Pick<Change, 'clusters'>, clusterId: string | undefined): boolean =>
  !clusterId || !clusters || clusters.includes(clusterId);

/** Returns one change for each subject. */
export function merged(changes: Change[]): Change[] {
  return [...new Set(changes.map(({ subject }) => subject))].map((subject) => {
    const own = changes.filter((change) => change.subject === subject);
    const ids = new Set(own.flatMap(({ clusters }) => clusters ?? []));
    const isListed = own.every(({ clusters }) => clusters) && ids.size <= MOST_CLUSTERS;
    return { subject, clusters: isListed ? [...ids] : undefined, at: Math.max(...own.map(({ at }) => at)) };
  });
}
