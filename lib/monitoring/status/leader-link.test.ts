import { afterEach, describe, expect, it } from 'vitest';
import { idleSessions, sharingSessions } from '@/lib/protocols/dolphindb/session-pool';
import { FakeControllers } from '@/lib/testing/status/fake-controllers';
import { LeaderLink } from './leader-link';

let controllers: FakeControllers;
let link: LeaderLink;
async function begin(marks: boolean): Promise<void> {
  controllers = new FakeControllers(marks);
  await controllers.start();
  link = new LeaderLink(controllers.nodes);
}
afterEach(() => {
  link.close();
  controllers.close();
});

describe('the link to the leader', () => {
  it('queries only the leader once it has been found', async () => {
    await begin(true);
    expect(await link.poll()).toMatchObject({ source: 'leader', leader: { alias: 'c1' } });
    controllers.asked = [];
    expect(await link.poll()).toMatchObject({ source: 'leader' });
    expect(controllers.asked).toEqual(['c1 getClusterPerf']);
  });

  it.each([true, false])('shares no session with a run; leader marked: %s', (marks) =>
    sharingSessions(async () => {
      await begin(marks);
      expect(await link.poll()).toMatchObject({ source: 'leader' });
      link.close();
      expect(idleSessions()).toHaveLength(0);
    }),
  );

  it('follows a leader change within one poll', async () => {
    await begin(true);
    await link.poll();
    controllers.leader = 3;
    expect(await link.poll()).toMatchObject({ source: 'leader', leader: { alias: 'c3' } });
  });

  it('finds and follows the leader on servers that have no isLeader column', async () => {
    await begin(false);
    controllers.leader = 2;
    const inspection = await link.poll();
    expect(inspection).toMatchObject({ source: 'leader', leader: { alias: 'c2' } });
    expect(inspection.nodes.find(({ alias }) => alias === 'c2')?.state).toBe(2);
    controllers.leader = 3;
    expect(await link.poll()).toMatchObject({ source: 'leader', leader: { alias: 'c3' } });
  });

  it('falls back to another controller when the leader hangs, and takes the time-out for no evidence', async () => {
    await begin(true);
    await link.poll();
    controllers.peers[0]?.freeze();
    const inspection = await link.poll();
    const { host, port } = controllers.sites[0]!;
    expect(inspection.source).toBe('controller');
    expect(inspection.asked.get(`${host}:${port}`)).toBeUndefined();
    expect(inspection.hiddenLeader).toBe('c1');
    controllers.leader = 2;
    expect(await link.poll()).toMatchObject({ source: 'leader', leader: { alias: 'c2' } });
  });

  it('detects a closed session without polling', async () => {
    await begin(true);
    await link.poll();
    controllers.peers[0]?.close();
    await expect.poll(() => link.alive).toBe(false);
  });
});
