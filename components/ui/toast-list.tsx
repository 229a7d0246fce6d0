'use client';

import * as Toast from '@radix-ui/react-toast';
import type { ReactNode } from 'react';
import { useT } from '@/lib/core/i18n/client';
import { CloseButton } from './close-button';
import { Notice } from './notice';

export interface Message {
  id: number;
  kind: 'ok' | 'error' | 'info';
  text: string;
}

export default function ToastList({
  messages,
  onClose,
}: {
  messages: Message[];
  onClose(id: number): void;
}): ReactNode {
  const t = useT();
  const label = t({ en: 'Notifications', zh: '通知' });
  return (
    <Toast.Provider duration={6000} label={label}>
      {messages.map(({ id, kind, text }) => (
        <Toast.Root
          key={id}
          onOpenChange={() => onClose(id)}
          className="translate-x-(--radix-toast-swipe-move-x)"
        >
          {/* The region around the list announces it, so the library need not repeat its text. */}
          <div data-radix-toast-announce-exclude="" className="relative *:first:pr-10">
            <Notice kind={kind}>{text}</Notice>
            <span className="absolute inset-y-0 right-1 flex items-center">
              <CloseButton
                onClose={() => onClose(id)}
                label={{ en: 'Dismiss notification', zh: '忽略通知' }}
              />
            </span>
          </div>
        </Toast.Root>
      ))}
      <Toast.Viewport label={`${label} ({hotkey})`} className="flex flex-col gap-2" />
    </Toast.Provider>
  );
}
