import 'server-only';
import { type Access, can } from '@/lib/core/access/access';
import type { Change, SentChange, Subject } from '@/lib/core/changes/subjects';
import { singleton } from '@/lib/core/singleton';
import type { AnyRequest } from './request';

const readers = () => singleton('subject-readers', () => new Map<Subject, Set<string>>());

/** Gives requests their subjects: those that change something announce them, and the others are then outdated. */
export function about<T extends Record<string, AnyRequest>>(subjects: Subject[], requests: T): T {
  for (const [name, request] of Object.entries(requests)) {
    request.subjects ??= subjects;
    if (request.audit || request.download) continue;
    for (const subject of request.subjects)
      readers().set(subject, (readers().get(subject) ?? new Set<string>()).add(name));
  }
  return requests;
}

/** Returns changes as a browser gets them, without the clusters that its user may not see. */
export function forBrowser(changes: Change[], access: Access): SentChange[] {
  return changes
    .map(({ subject, clusters, at }) => ({
      subject,
      clusters: clusters?.filter((id) => can(access, 'viewer', id)),
      ageMs: Math.max(0, Date.now() - at),
      readers: [...(readers().get(subject) ?? [])],
    }))
    .filter(({ clusters }) => clusters?.length !== 0);
}
