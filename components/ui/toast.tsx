'use client';

import * as Toast from '@radix-ui/react-toast';
import { createContext, type ReactNode, useCallback, useContext, useState } from 'react';
import { useT } from '@/lib/core/i18n/client';
import { CloseButton } from './close-button';
import { Notice } from './notice';

interface Message {
  id: number;
  kind: 'ok' | 'error' | 'info';
  text: string;
}

type Show = (kind: Message['kind'], text: string) => void;

const ToastContext = createContext<Show>(() => {});

/** Returns the function that shows a short message for some seconds. It stays while it has the pointer or the focus. */
export const useToast = (): Show => useContext(ToastContext);

export function ToastProvider({ children }: { children: ReactNode }): ReactNode {
  const t = useT();
  const [messages, setMessages] = useState<Message[]>([]);
  const show: Show = useCallback((kind, text) => {
    const id = Math.random();
    setMessages((all) => [...all.slice(-3), { id, kind, text }]);
  }, []);
  const label = t({ en: 'Notifications', zh: '通知' });
  return (
    <ToastContext value={show}>
      {children}
      <Toast.Provider duration={6000} label={label}>
        {messages.map(({ id, kind, text }) => {
          const close = (): void => setMessages((all) => all.filter((each) => each.id !== id));
          return (
            <Toast.Root key={id} onOpenChange={close} className="translate-x-(--radix-toast-swipe-move-x)">
              {/* The list announces it, so the library need not repeat its text. */}
              <div data-radix-toast-announce-exclude="" className="relative *:first:pr-10">
                <Notice kind={kind}>{text}</Notice>
                <span className="absolute inset-y-0 right-1 flex items-center">
                  <CloseButton onClose={close} label={{ en: 'Dismiss notification', zh: '忽略通知' }} />
                </span>
              </div>
            </Toast.Root>
          );
        })}
        <Toast.Viewport
          label={`${label} ({hotkey})`}
          aria-live="polite"
          className="-translate-x-1/2 fixed bottom-4 left-1/2 z-50 flex w-96 max-w-[92vw] flex-col gap-2"
        />
      </Toast.Provider>
    </ToastContext>
  );
}
