import { messages } from '../../i18n/messages.ts'

export const alignWords = messages({
  'zh-Hans': { left: '左对齐', center: '居中对齐', right: '右对齐', justify: '两端对齐' },
  'zh-Hant': { justify: '左右對齊' },
  en: {
    left: 'Align left',
    center: 'Align centre',
    right: 'Align right',
    justify: 'Justify',
  },
})
