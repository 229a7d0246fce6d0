import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { offsetDirectory } from '../directories.ts';
import { ServerError } from '../errors.ts';
import type { Node } from '../node.ts';
import { siteText } from '../sites.ts';
import { receive, send } from './messages.ts';
import { type Options, type Source, Subscription, type Worker } from './subscription.ts';

const SAVED = -2;
const RETRY_MS = 500;

const keyOf = (publisher: string, { table, action }: Omit<Source, 'publisher'>): string =>
  `${publisher}/${table}/${action}`;

/** This node's subscriptions. */
export class Subscriber {
  private readonly all = new Map<string, Subscription>();
  private readonly workers: Worker[] = [];

  constructor(private readonly node: Node) {
    receive(node, 'deliver', (block) => {
      const subscription = this.all.get(keyOf(block.publisher, block));
      if (!subscription) throw new ServerError('The subscription does not exist.');
      subscription.take(block);
    });
    node.peers.onLost((alias) => {
      for (const each of this.list()) {
        if (each.options.publisher.alias !== alias || !each.isConnected) continue;
        each.isConnected = false;
        if (each.options.reconnect) void this.reconnect(each);
      }
    });
  }

  list = (): Subscription[] => [...this.all.values()].filter(({ topic }) => topic !== '');

  /** Returns the topic. */
  async subscribe(options: Options): Promise<string> {
    const key = keyOf(options.publisher.alias, options);
    if (this.all.has(key))
      throw new ServerError(`The subscription topic ${this.all.get(key)?.topic} already exists.`);
    const file = this.offsetFile(options);
    if (options.persistOffset) mkdirSync(dirname(file), { recursive: true });
    const resumes = options.offset === SAVED && options.persistOffset && existsSync(file);
    const subscription = new Subscription(options, this.workerFor(options.hash), file);
    this.all.set(key, subscription);
    try {
      await this.connect(subscription, resumes ? Number(readFileSync(file, 'utf8')) : options.offset);
    } catch (error) {
      this.all.delete(key);
      throw error;
    }
    return subscription.topic;
  }

  async unsubscribe(source: Source, removeOffset: boolean): Promise<void> {
    const { publisher, table, action } = source;
    const key = keyOf(publisher.alias, source);
    const subscription = this.all.get(key);
    if (!subscription) return;
    subscription.isCancelled = true;
    this.all.delete(key);
    if (removeOffset) rmSync(subscription.offsetFile, { force: true });
    if (subscription.isConnected)
      await send(this.node, publisher, 'unsubscribe', { subscriber: this.node.self, table, action });
  }

  /** The name holds the publisher's address, so the offset is not found after the publisher has moved. */
  private offsetFile(source: Source): string {
    const { config, home } = this.node;
    return resolve(
      offsetDirectory(config, home),
      `${encodeURIComponent(keyOf(siteText(source.publisher), source))}.offset`,
    );
  }

  private workerFor(hash: number): Worker {
    const id = (hash < 0 ? this.all.size : hash) % (Number(this.node.config.get('subExecutors')) || 1);
    this.workers[id] ??= { id, busy: Promise.resolve() };
    return this.workers[id];
  }

  private async connect(subscription: Subscription, offset: number): Promise<void> {
    const { publisher, table, action } = subscription.options;
    const answer = await send(this.node, publisher, 'subscribe', {
      subscriber: this.node.self,
      table,
      action,
      offset,
    });
    subscription.topic = answer.topic;
    subscription.next = Math.max(subscription.next, answer.offset);
    subscription.isConnected = true;
  }

  private async reconnect(subscription: Subscription): Promise<void> {
    while (!subscription.isConnected && !subscription.isCancelled)
      await this.connect(subscription, subscription.next).catch(() => delay(RETRY_MS));
  }
}
