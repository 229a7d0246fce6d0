'use client';

import { createContext, type ReactNode, useCallback, useContext, useState } from 'react';
import { lazily } from './lazily';
import type { Message } from './toast-list';

const ToastList = lazily(() => import('./toast-list'));

type Show = (kind: Message['kind'], text: string) => void;

const ToastContext = createContext<Show>(() => {});

/** Returns the function that shows a short message for some seconds. It stays while it has the pointer or the focus. */
export const useToast = (): Show => useContext(ToastContext);

export function ToastProvider({ children }: { children: ReactNode }): ReactNode {
  const [messages, setMessages] = useState<Message[]>([]);
  const show: Show = useCallback((kind, text) => {
    const id = Math.random();
    setMessages((all) => [...all.filter((each) => each.text !== text).slice(-3), { id, kind, text }]);
  }, []);
  const close = (id: number): void => setMessages((all) => all.filter((each) => each.id !== id));
  return (
    <ToastContext value={show}>
      {children}
      <div aria-live="polite" className="-translate-x-1/2 fixed bottom-4 left-1/2 z-50 w-96 max-w-[92vw]">
        {messages.length > 0 ? <ToastList messages={messages} onClose={close} /> : null}
      </div>
    </ToastContext>
  );
}
