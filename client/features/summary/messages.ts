import { messages } from '../../i18n/messages.ts'

export const summaryWords = messages({
  'zh-Hans': {
    draft: { 'half-year': '起草半年总结', 'year-end': '起草年终总结' },
    open: { 'half-year': '打开半年总结', 'year-end': '打开年终总结' },
    redraft: '按最新填报另起一稿',
    redraftHint: '新稿不含在这一稿里做的修改。这一稿仍保留在首页，不需要时可以删除。',
    hint: '这份总结根据填报记录起草。请核对文字和照片，补充体会与打算。点击带下划线的数字可查看出处。',
    cutoff: (date: string) =>
      `统计截至${date}。此后补报的数字如未计入，请把那条填报的日期更正为实际发生的日期。`,
    closesYear: '年终总结通过后，原计划不能再填报或修订。',
    unchecked: '暂时读不到原计划的填报记录，文中数字未经核对。',
    now: (text: string) => `按最新填报应为：${text}`,
    gone: '相关填报已有变化。请改写这句话，或确认保留。',
    update: '更新',
    keep: '保留原文',
  },
  'zh-Hant': {
    draft: { 'half-year': '起草半年總結', 'year-end': '起草年終總結' },
    open: { 'half-year': '開啟半年總結', 'year-end': '開啟年終總結' },
    redraft: '依最新填報另起一稿',
    redraftHint: '新稿不含在這一稿所做的修改。這一稿仍保留在首頁，不需要時可以刪除。',
    hint: '這份總結根據填報紀錄起草。請核對文字和相片，補充心得與打算。點選有底線的數字可查看出處。',
    cutoff: (date) => `統計截至${date}。此後補報的數字如未計入，請把那筆填報的日期更正為實際發生的日期。`,
    closesYear: '年終總結通過後，原計畫不能再填報或修訂。',
    unchecked: '暫時讀不到原計畫的填報紀錄，文中數字未經核對。',
    now: (text) => `依最新填報應為：${text}`,
    gone: '相關填報已有變動。請改寫這句話，或確認保留。',
    update: '更新',
    keep: '保留原文',
  },
  en: {
    draft: { 'half-year': 'Draft half-year summary', 'year-end': 'Draft year-end summary' },
    open: { 'half-year': 'Open half-year summary', 'year-end': 'Open year-end summary' },
    redraft: 'New draft from the latest reports',
    redraftHint:
      'Edits made here are not copied to the new draft. This draft stays on the home page until you delete it.',
    hint: 'This summary was drafted from the reports. Check the text and photos, and add your own conclusions. Click an underlined figure to see its source.',
    cutoff: (date) =>
      `It covers the time up to ${date}. If a figure reported later is missing, correct that report’s date to when it happened.`,
    closesYear: 'Once the year-end summary is adopted, the plan takes no more reports or amendments.',
    unchecked: 'The plan’s reports are unavailable, so the figures have not been checked.',
    now: (text) => `The reports now say: ${text}`,
    gone: 'The reports on this have changed. Rewrite the sentence, or keep it as it is.',
    update: 'Update',
    keep: 'Keep as is',
  },
})
