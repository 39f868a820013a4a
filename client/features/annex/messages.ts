import { messages } from '../../i18n/messages.ts'

export const annexWords = messages({
  'zh-Hans': {
    title: '负责人、经费等印在哪里',
    annex: '灰色的内容印在附件《任务分解表》里。',
    inline: '括号里的负责人、经费等印在正文里。',
    offer: '括号里的负责人、经费等现在印在正文里，可以改为印在附件《任务分解表》里。',
    listed: '正文后附有《任务分解表》。',
    unlisted: '正文后不附《任务分解表》。',
    attach: '加上附件',
    detach: '不要附件',
    toAnnex: '改为印在附件里',
    toInline: '改为印在正文里',
    keepInline: '仍印在正文里',
    preview: '预览',
    previewTitle: '打印预览',
    offerPreviewTitle: '改为附件后的打印预览',
  },
  en: {
    title: 'Where owners and budgets are printed',
    annex: 'The grey words are printed in an annex.',
    inline: 'Owners, budgets and other values in brackets are printed in the text.',
    offer:
      'Owners, budgets and other values in brackets are printed in the text. They can go into an annex instead.',
    listed: 'The task table is printed as an annex.',
    unlisted: 'The task table is not printed with the plan.',
    attach: 'Add the annex',
    detach: 'Leave the annex out',
    toAnnex: 'Print in an annex',
    toInline: 'Print in the text',
    keepInline: 'Keep in the text',
    preview: 'Preview',
    previewTitle: 'Print preview',
    offerPreviewTitle: 'Print preview with an annex',
  },
})
