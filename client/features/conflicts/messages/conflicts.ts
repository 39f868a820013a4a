import { messages } from '../../../i18n/messages.ts'
import { joined, plural } from '../../../i18n/readings.ts'

/** Concurrent edits. */
export const conflictWords = messages({
  'zh-Hans': {
    title: '同时修改',
    summary: (merged: number, open: number) =>
      joined(
        [
          merged > 0 ? `已合并您的 ${merged} 处修改` : null,
          open > 0 ? `${open} 处${merged > 0 ? '' : '修改'}需要确认` : null,
        ],
        '，',
      ),
  },
  en: {
    title: 'Conflicting edits',
    summary: (merged: number, open: number) =>
      joined(
        [
          merged > 0 ? `Merged ${merged} of your edits` : null,
          open > 0 ? `${plural(open, 'edit needs', 'edits need')} review` : null,
        ],
        '; ',
      ),
  },
})
