// @needs hosts=1 docker
import { afterAll, describe, expect, test } from 'vitest';
import { deployContainers, withContainerWorld } from '@/lib/testing/container-cluster';
import { hasEngine } from '@/lib/testing/images';
import { addresses } from '@/lib/testing/sandbox';
import { changeSites, dropAddress, expectRows, secondAddress, writeRows } from '@/lib/testing/sites';
import { onHost } from '@/lib/testing/ssh/sandbox';

describe.runIf(hasEngine())('a Raft group in containers', () => {
  withContainerWorld();

  test('follows its host when the old address is gone', async () => {
    const id = await deployContainers({ ha: true });
    const address = await secondAddress(0);
    await changeSites(id, {}, { addresses: [{ host: addresses[0], address }] });
    await writeRows(id);
    await dropAddress(0, address);
    await changeSites(id, {}, { addresses: [{ host: address, address: addresses[0] }] });
    await writeRows(id);
    await expectRows(id, 2);
  });
});

describe.runIf(hasEngine())('nodes in containers', () => {
  let address = '';
  withContainerWorld();
  afterAll(() => dropAddress(0, address));

  test('get other ports and another address, and their health checks follow', async () => {
    const id = await deployContainers({ ha: false });
    await writeRows(id);
    address = await secondAddress(0);
    const ports = { controller1: 8900, agent1: 8901, datanode1: 8902 };
    await changeSites(id, ports, { addresses: [{ host: addresses[0], address }] });
    await expectRows(id);
    const health = (): Promise<string> =>
      onHost(0, 'docker ps -q | xargs docker inspect -f "{{.State.Health.Status}}"');
    await expect.poll(health, { timeout: 60_000 }).toBe('healthy\nhealthy');
  });
});
