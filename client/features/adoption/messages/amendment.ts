import { messages } from '../../../i18n/messages.ts'

/** Amending an adopted plan. */
export const amendmentWords = messages({
  'zh-Hans': {
    start: '修订',
    startTitle: '开始修订？',
    startBody: '将以通过稿为底稿新建一份修订稿。修订稿表决通过之前，仍以现在的通过稿为准。',
    isAmendment: '这是修订稿。',
    original: '打开原通过稿',
    redline: '修订对照',
    whole: '显示全文',
    unchanged: '与原稿相比还没有改动。',
    kept: '您有修改没赶上表决，可以带入修订稿。',
    carry: '带入修订稿',
  },
  'zh-Hant': {
    startBody: '將以通過稿為底稿新增一份修訂稿。修訂稿表決通過之前，仍以目前的通過稿為準。',
    unchanged: '與原稿相比還沒有變動。',
    kept: '您有修改未趕上表決，可以帶入修訂稿。',
  },
  en: {
    start: 'Amend',
    startTitle: 'Start an amendment?',
    startBody: 'This creates a draft from the adopted text, which stays current until that draft is adopted.',
    isAmendment: 'This is an amendment.',
    original: 'Open the original',
    redline: 'Changes to the original',
    whole: 'Show the whole text',
    unchanged: 'Nothing has changed yet.',
    kept: 'Some of your edits missed the vote. You can carry them into an amendment.',
    carry: 'Carry into an amendment',
  },
})
