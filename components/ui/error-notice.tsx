'use client';

import { type ReactNode, useSyncExternalStore } from 'react';
import { onUnavailable, unavailableReason } from '@/lib/core/browser/unavailable';
import { useT } from '@/lib/core/i18n/client';
import type { Remedy, Text } from '@/lib/core/text';
import { AtFields } from './at-fields';
import { CodeLink } from './code-link';
import type { Outdated } from './conflict';
import { lazily, ReloadButton } from './lazily';
import { Notice } from './notice';

const Conflict = lazily(async () => ({ default: (await import('./conflict')).Conflict }));

export interface ShownError {
  code: string;
  text: Text;
  remedy?: Remedy;
  seen?: string;
  /** What is wrong with each input, by its path in the request. */
  fields?: Record<string, Text>;
  conflict?: Outdated;
  /** The change has become this request for approval. */
  requestId?: string;
  /** Sends the same request again. */
  retry?(): void;
}

/** Shown when the server did not respond. */
export const offline: ShownError = {
  code: 'DECK-UNREACHABLE',
  text: { en: 'Deck did not respond.', zh: 'Deck 没有响应。' },
  remedy: {
    en: 'Check that the Deck server is running, then try again.',
    zh: '请确认 Deck 服务正在运行后重试。',
  },
};

/** Returns why Deck does not serve requests, such as a database that is down, if it has said so. */
export function useUnavailable(): ShownError | undefined {
  return useSyncExternalStore(onUnavailable, unavailableReason, () => undefined);
}

type Kind = 'error' | 'warning';

const LINES = 12;
const evidence = 'mt-1 overflow-x-auto whitespace-pre-wrap font-mono text-sm';

/** Evidence can have a thousand lines, which would push the remedy out of sight. */
function Evidence({ seen }: { seen: string }): ReactNode {
  const t = useT();
  const lines = seen.trimEnd().split('\n');
  if (lines.length <= LINES + 2) return <pre className={evidence}>{seen}</pre>;
  const rest = lines.slice(LINES);
  return (
    <>
      <pre className={evidence}>{`${lines.slice(0, LINES).join('\n')}\n`}</pre>
      <details>
        <summary>{t({ en: `${rest.length} more lines`, zh: `其余 ${rest.length} 行` })}</summary>
        <pre className={evidence}>{rest.join('\n')}</pre>
      </details>
    </>
  );
}

function Whole({ error, kind }: { error: ShownError; kind: Kind }): ReactNode {
  const t = useT();
  return (
    <Notice
      kind={kind}
      title={t(error.text)}
      action={error.code === 'DECK-UPDATED' ? <ReloadButton /> : undefined}
    >
      {error.seen ? <Evidence seen={error.seen} /> : null}
      {error.remedy ? <p className="mt-1">{t(error.remedy)}</p> : null}
      {error.conflict ? <Conflict {...error.conflict} retry={error.retry} /> : null}
      <p className="mt-1 font-mono text-xs text-muted">
        <CodeLink code={error.code} />
      </p>
    </Notice>
  );
}

/** Shows an error's message, evidence, remedy and code, or its messages at their fields. Renders nothing without an error. */
export function ErrorNotice({
  error: given,
  kind = 'error',
}: {
  error: ShownError | undefined;
  kind?: Kind;
}) {
  const reason = useUnavailable();
  const error = (given?.code === offline.code && reason) || given;
  if (!error) return null;
  const whole = <Whole error={error} kind={kind} />;
  return error.fields ? (
    <AtFields error={error} kind={kind}>
      {whole}
    </AtFields>
  ) : (
    whole
  );
}
