import { messages } from '../../i18n/messages.ts'

/** Who made a change, and taking it back. */
export const authorWords = messages({
  'zh-Hans': {
    deleted: (names: string) => `删除：${names}`,
    wrote: (names: string) => `撰写：${names}`,
    moved: (names: string) => `移动：${names}`,
    unknown: '未能查明是谁',
    noAuthors: '暂时查不到修改人，联网后显示。',
    restore: '恢复这处',
    restoreAll: '恢复整段',
    restoreAnyway: '仍然恢复',
    restoreRun: (count: number) => `恢复连续 ${count} 处`,
    outcomes: {
      restored: '已恢复。要退回，请按“撤销”。',
      changed: '这处刚刚又有修改，没有恢复。请看过后再试。',
      contested: '这处的部分文字现在在另一段，恢复后会重复，所以没有恢复。',
      missing: '正文中已没有合适的位置，没有恢复。请复制文字，粘贴到需要的地方。',
    },
  },
  'zh-Hant': {
    noAuthors: '暫時查不到修改者，連線後顯示。',
    restore: '恢復這處',
    restoreAll: '恢復整段',
    restoreAnyway: '仍然恢復',
    restoreRun: (count: number) => `恢復連續 ${count} 處`,
    outcomes: {
      restored: '已恢復。要退回，請按「復原」。',
      changed: '這處剛剛又有修改，沒有恢復。請看過後再試。',
      contested: '這處的部分文字現在在另一段，恢復後會重複，所以沒有恢復。',
      missing: '內文中已沒有合適的位置，沒有恢復。請複製文字，貼到需要的地方。',
    },
  },
  en: {
    deleted: (names: string) => `Deleted by ${names}`,
    wrote: (names: string) => `Written by ${names}`,
    moved: (names: string) => `Moved by ${names}`,
    unknown: 'someone unknown',
    noAuthors: 'Authors will appear when the server can be reached.',
    restore: 'Restore this',
    restoreAll: 'Restore the paragraph',
    restoreAnyway: 'Restore anyway',
    restoreRun: (count: number) => `Restore these ${count}`,
    outcomes: {
      restored: 'Restored. To go back, press Undo.',
      changed: 'This has just been edited again, so it was not restored. Check it and try again.',
      contested: 'Not restored: some of these words are now in another paragraph, and would be there twice.',
      missing: 'The text no longer has a place for this. Copy the words and paste them where you need them.',
    },
  },
})
