const allDatabases = { en: 'all databases', zh: '全部数据库' };

/** Returns a policy as people read it, for its version, a conflict and the audit log. */
export function savedPolicy<P extends { offsiteTargetId: string; selection: unknown[] }>(
  { offsiteTargetId, ...fields }: P,
  targets: { id: string; name: string }[],
) {
  return {
    ...fields,
    selection: fields.selection.length > 0 ? fields.selection : allDatabases,
    offsiteTarget: targets.find(({ id }) => id === offsiteTargetId)?.name ?? offsiteTargetId,
  };
}
