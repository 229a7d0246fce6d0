import { deckVersion } from '@/lib/core/version';

export async function printVersion(): Promise<number> {
  process.stdout.write(`${deckVersion}\n`);
  return 0;
}
