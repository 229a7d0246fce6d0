import { setTimeout } from 'node:timers/promises';
import { arrange, readyDraft } from '@/e2e/support/arrange';
import { watchAuthLog } from '@/lib/testing/ssh/auth-log';
import { verdict } from './measure';
import { benchData, benchDeck } from './status-deck';
import { deployed } from './status-deploy';

/** Counts what a Deck without users leaves in its hosts' security logs, from its start. */
export async function benchIdle(): Promise<void> {
  const minutes = Number(process.env.BENCH_MINUTES ?? 60);
  console.log(`\nan idle Deck with 12 nodes on three hosts, for ${minutes} minutes…`);
  const dataDir = benchData();
  const { clusterId = '' } = await arrange(dataDir, {
    ...readyDraft,
    credential: { username: 'ddb', sudo: 'nopasswd' },
  });
  await deployed(clusterId);
  const hosts = await Promise.all([0, 1, 2].map(watchAuthLog));
  const deck = await benchDeck(dataDir);
  await setTimeout(minutes * 60_000);
  const counts = await Promise.all(hosts.map((count) => count()));
  await deck.stop();
  for (const { logins, sudoBytes } of counts)
    console.log(`  ${logins} logins, ${(sudoBytes / 1000).toFixed(0)} kB of sudo log`);
  const most = Math.max(...counts.map(({ logins }) => logins));
  console.log(
    verdict(`logins per host in ${minutes} minutes`, most, { atMost: 2 * Math.ceil(minutes / 60) }),
  );
}
