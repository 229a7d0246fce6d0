import { expect, test } from 'vitest';
import codes from '@/lib/core/diagnosis/error-codes.json';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { testSession } from '@/lib/testing/dolphindb/peers';

const SCAN = 'select count(*) as n from getClusterChunksStatus() where state == "RECOVERING"';
const ROWS = 'select top 1 v as deckProbe from loadTable("dfs://a", "t")';

async function untold(script: string, error: string) {
  const session = await testSession(() => ({ error }));
  const sent = /^\w+$/.test(script) ? session.call(script) : session.run(script);
  return cannotTellOf(await sent.catch((caught) => caught));
}

test.each([
  "Syntax Error: [line #1] Can't recognize function getClusterChunksStatus",
  'Unrecognized column name [replicas]. RefId:S02005',
  'regexReplace(a, b) => Usage: regexReplace(str, pattern, replacement, [offset]).',
  'The operation is not supported on this node.',
  'anything else',
])('cannot tell from %s', async (reason) => {
  expect(await untold(SCAN, `${SCAN} => ${reason}`)).toEqual({
    call: 'getClusterChunksStatus',
    because: { en: 'Deck cannot read the result of getClusterChunksStatus.', zh: expect.any(String) },
    seen: reason.split(' => ').at(-1),
    check: 'replicas',
  });
});

test.each([
  '<DataNodeNotReady>',
  '<ChunkInRecovery>',
  '<DataCorruption>The column v is shorter than 5 rows',
  '<NoPrivilege>Not granted',
  'The chunk 12 is unavailable',
  'No space left on device',
  'The disk is full',
  'Out of memory',
  'std::bad_alloc',
  'Failed to open file /data/x',
  'The node datanode2 is offline.',
  'Connection reset by peer',
  'The database [dfs://x] has been dropped',
  'Version Conflict',
  'One table meta file should have only one block',
  'The license has expired',
  ...Object.keys(codes).flatMap((code) => (code === 'S00015' ? [] : `Odd. RefId: ${code}`)),
])('%s is a fault', async (reason) => {
  expect(await untold(SCAN, `${SCAN} => ${reason}`)).toBeUndefined();
});

test('a failed read of rows is a fault, unless the server did not understand it', async () => {
  expect(await untold(ROWS, 'anything else')).toBeUndefined();
  expect(await untold(ROWS, 'Syntax Error: [line #1] odd')).toMatchObject({ check: undefined });
});

test('a rejected setting is no "cannot tell"', async () => {
  expect(await untold('reloadClusterConfig', 'Cannot recognize the parameter x')).toBeUndefined();
  expect(await untold('reloadClusterConfig', 'Not supported.')).toMatchObject({ check: 'config-reload' });
});

test('the reply is masked', async () => {
  const found = await untold(
    SCAN,
    'odd call of login("admin", "planted-secret") with password=planted-secret',
  );
  expect(found?.seen).toContain('odd call');
  expect(JSON.stringify(found)).not.toContain('planted-secret');
});
