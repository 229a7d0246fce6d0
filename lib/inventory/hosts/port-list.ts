import { AppError } from '@/lib/core/errors/errors';

const max = 100;

const bad = (part: string) =>
  new AppError('HOST-PORTS', {
    en: `Deck cannot check “${part}”. Enter valid ports or port ranges, with at most ${max} ports in total.`,
    zh: `无法检查“${part}”。请输入有效的端口或端口范围，总计最多 ${max} 个端口。`,
  });

function expand(part: string): number[] {
  const match = /^(\d{1,5})(?:-(\d{1,5}))?$/.exec(part);
  const from = Number(match?.[1]);
  const to = Number(match?.[2] ?? match?.[1]);
  if (!match || from < 1 || to > 65_535 || to < from || to - from >= max) throw bad(part);
  return Array.from({ length: to - from + 1 }, (_, i) => from + i);
}

/** Returns the ports of a list such as `8800-8803, 9000`, each once; throws HOST-PORTS. */
export function expandPorts(text: string): number[] {
  const parts = text.split(/[\s,;，；]+/).filter(Boolean);
  const ports = [...new Set(parts.flatMap(expand))];
  if (ports.length === 0 || ports.length > max) throw bad(text.slice(0, 40));
  return ports;
}
