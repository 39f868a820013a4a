import { messages } from '../../../i18n/messages.ts'
import { joined, plural } from '../../../i18n/readings.ts'

/** Concurrent edits. */
export const conflictWords = messages({
  'zh-Hans': {
    title: '同时修改',
    summary: (hasMerged: boolean, open: number) =>
      joined(
        [
          hasMerged ? '已合并您的修改' : null,
          open > 0 ? `${open} 处${hasMerged ? '' : '修改'}需要确认` : null,
        ],
        '，',
      ),
  },
  en: {
    title: 'Conflicting edits',
    summary: (hasMerged: boolean, open: number) =>
      joined(
        [
          hasMerged ? 'Merged your edits' : null,
          open > 0 ? `${plural(open, 'edit needs', 'edits need')} review` : null,
        ],
        '; ',
      ),
  },
})
