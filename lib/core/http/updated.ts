/** What a tab of another build is told when it asks for something. */
export const updated = {
  code: 'DECK-UPDATED',
  text: {
    en: 'Deck was updated after this page was loaded, so nothing was done.',
    zh: '此页面加载后 Deck 已更新，因此未执行任何操作。',
  },
  remedy: {
    en: 'Copy any text that you want to keep, then reload.',
    zh: '请先复制需要保留的输入内容，再刷新页面。',
  },
};
