import { createHash } from 'node:crypto';
import { vi } from 'vitest';
import * as heldFiles from '@/lib/cluster/installations/containers/held-files';
import * as projects from '@/lib/cluster/installations/containers/project';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { type InstalledAt, startAmong } from '@/lib/cluster/records/node';

type Service = { next: projects.ContainerSettings; present: projects.Container };

export interface LocalDocker {
  error?: string;
  services: { controller: Service; agent: Service };
  held: string[];
}

/** Answers for Docker about a `localCluster`, until the mocks are restored. A test edits the returned answers. */
export function localDocker(at: InstalledAt): LocalDocker {
  const service = (role: 'controller' | 'agent'): Service => {
    const next: projects.ContainerSettings = {
      image: 'dolphindb:v1',
      imageId: 'a'.repeat(64),
      mounts: [{ type: 'bind', source: at.dir, target: at.dir, readOnly: false }],
      environment: {},
      entrypoint: ['sh'],
      command: startAmong(pathsOf(at), role).command ?? [],
      user: '',
      hostNetwork: true,
    };
    const id = createHash('sha256').update(role).digest('hex');
    const state = { id, name: role, running: false, pid: 0, isOutdated: false, labels: {} };
    return { next, present: { ...structuredClone(next), ...state } };
  };
  const docker: LocalDocker = {
    services: { controller: service('controller'), agent: service('agent') },
    held: [],
  };
  vi.spyOn(projects, 'readProject').mockImplementation(async () => docker);
  vi.spyOn(heldFiles, 'heldFiles').mockImplementation(async () => docker.held);
  vi.spyOn(heldFiles, 'heldBytes').mockResolvedValue(1);
  vi.spyOn(heldFiles, 'existsIn').mockResolvedValue(true);
  return docker;
}
