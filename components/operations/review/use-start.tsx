'use client';

import { useRef, useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { lazily } from '@/components/ui/lazily';
import type { InputOf } from '@/lib/api/requests';
import type { PageOptions } from '@/lib/change-control/schemas';
import type { PageOutcome } from '@/lib/change-control/start';
import { useT } from '@/lib/core/i18n/client';
import { type StartHandlers, type StartName, useOpenStarted } from './use-open-started';

const ReviewDialog = lazily(() => import('./review-dialog'));

/** Starts a run and opens its progress. If a finding, a freeze or a required approval holds it back, `dialog` asks how to proceed. */
export function useStart<N extends StartName>(name: N, { begun, refused }: StartHandlers = {}) {
  const t = useT();
  const [held, setHeld] = useState<PageOutcome & { state: 'held' }>();
  const asked = useRef<InputOf<N>>(undefined);
  const open = useOpenStarted(begun);
  const starting = useAction<StartName>(name, {
    done: (outcome) => (outcome.state === 'held' ? setHeld(outcome) : open(outcome)),
    failed: refused,
  });
  const run = (input: InputOf<N>, options: PageOptions = { ask: true }): void => {
    asked.current = input;
    starting.run({ ...input, ...options });
  };
  const close = (): void => setHeld(undefined);
  const dialog = held && (
    <ReviewDialog
      name={name}
      clusterId={held.clusterId}
      request={asked.current}
      held={held.needsConsent ? held.review : { ...held.review, findings: [] }}
      title={t(held.review.title)}
      verb={{ en: 'Start now', zh: '立即执行' }}
      onBegun={() => {
        close();
        begun?.();
      }}
      onClose={close}
    />
  );
  return { ...starting, run, dialog };
}
