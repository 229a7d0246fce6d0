import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { checkouts } from './baseline';
import type { Served } from './fleet-side';

const PER_PROCESS = 50;

/** One Deck with its own simulated nodes. */
export interface Fleet extends Served {
  kill(cluster: number, alias: string): void;
}

const nextMessage = <T>(child: ChildProcess): Promise<T> =>
  new Promise((resolve, reject) => {
    child.once('message', (message) => resolve(message as T));
    child.once('exit', (code) => reject(new Error(`${child.spawnargs.join(' ')} ended with ${code}.`)));
  });

/** Starts Deck and its baseline at the same moment, does some work with them, and removes them. */
export async function withFleets(clusters: number, work: (fleets: Fleet[]) => Promise<void>): Promise<void> {
  if (clusters * checkouts().length > 256) throw new Error('There are addresses for 256 clusters in all.');
  const children: ChildProcess[] = [];
  const start = (script: string, cwd: string, args: number[]): ChildProcess => {
    const child = fork(path.resolve(script), args.map(String), { cwd });
    children.push(child);
    return child;
  };
  const sides = checkouts().map(({ cwd }, side) => {
    const first = side * clusters;
    const simulations = Array.from({ length: Math.ceil(clusters / PER_PROCESS) }, (_, at) => {
      const done = at * PER_PROCESS;
      return start('bench/fleet-simulation.ts', '.', [first + done, Math.min(PER_PROCESS, clusters - done)]);
    });
    const kill: Fleet['kill'] = (cluster, alias) => {
      simulations[Math.floor(cluster / PER_PROCESS)]?.send([first + cluster, alias]);
    };
    return { deck: start('bench/fleet-side.ts', cwd, [first, clusters]), kill };
  });
  const ended = Promise.allSettled(children.map((child) => once(child, 'exit')));
  try {
    await Promise.all(children.map(nextMessage));
    for (const { deck } of sides) deck.send('start');
    await work(
      await Promise.all(
        sides.map(async ({ deck, kill }) => ({ ...(await nextMessage<Served>(deck)), kill })),
      ),
    );
  } finally {
    for (const child of children) if (child.connected) child.disconnect();
    await ended;
  }
}
