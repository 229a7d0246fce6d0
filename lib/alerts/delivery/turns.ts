// A chat service limits each robot, however many channels use it.
import 'server-only';
import { sha256 } from '@/lib/core/hashes/sha256';
import { singleton } from '@/lib/core/singleton';
import { type ChatService, WebhookConfig } from '../channels/channel-schemas';
import { openSecrets } from '../channels/channel-secrets';
import type { Channel } from '../transports/send';

/** DingTalk and WeCom accept 20 messages a minute, and DingTalk blocks a faster robot for ten minutes. */
const GAP_MS = 5000;
/** A channel that has not asked for this long loses its place in the line. */
const PLACE_MS = 3 * GAP_MS;

interface Robot {
  sentAt: number;
  /** The waiting channels in order, and when each last asked. */
  line: Map<string, number>;
}

export function chatServiceOf({ config }: Channel): ChatService | undefined {
  const preset = WebhookConfig.safeParse(config).data?.preset;
  return preset === 'json' ? undefined : preset;
}

function addressOf(channel: Channel): string {
  try {
    return openSecrets(channel).url ?? channel.id;
  } catch {
    // Sending reports the unreadable secret.
    return channel.id;
  }
}

/** Reserves a channel's next send. Returns false if its robot had a message too recently, or another channel is next. */
export function takeTurn(channel: Channel, now: Date): boolean {
  if (!chatServiceOf(channel)) return true;
  const robots = singleton('alert-robots', () => new Map<string, Robot>());
  const key = sha256(addressOf(channel));
  const robot: Robot = robots.get(key) ?? { sentAt: Number.NEGATIVE_INFINITY, line: new Map() };
  robots.set(key, robot);
  // A clock that was set back must not silence the channel.
  const since = (at: number): number => Math.abs(now.getTime() - at);
  robot.line.set(channel.id, now.getTime());
  for (const [id, at] of robot.line) if (since(at) > PLACE_MS) robot.line.delete(id);
  const [next] = robot.line.keys();
  if (since(robot.sentAt) < GAP_MS || next !== channel.id) return false;
  robot.line.delete(channel.id);
  robot.sentAt = now.getTime();
  return true;
}
