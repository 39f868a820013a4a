import { messages } from '../../i18n/messages.ts'

/** The answers to a table or run that gave no data. The questions are in shared/reading/reader/questionText.ts. */
export const gapWords = messages({
  'zh-Hans': {
    title: '可能漏掉的目标和工作',
    column: (count: number) => (count > 1 ? '这几列也是工作内容' : '这一列也是工作内容'),
    unnamed: (column: number) => `第 ${column} 列`,
    result: (count: number) =>
      count === 0 ? '这样读不出月度工作。请选出时间和工作内容两列。' : `这样读出 ${count} 项月度工作：`,
    confirm: (count: number): string => (count === 0 ? '这张表没有月度工作' : '就这样读'),
    dateOrders: ['月在前（月/日）', '日在前（日/月）'],
    inMonth: (count: number, month: string) => `${count > 1 ? '这些行' : '这一行'}属于${month}`,
    ownMonths: '都算进各自的月份',
    otherMonth: '别的月份…',
    pickMonth: '选择月份…',
    differentMonths: '如果不在同一个月，请在正文里写上日期，或选中文字后点“设为工作”。',
    goals: '设为目标',
    no: '不是',
    keep: '保持原样',
    drop: '去掉',
    dropOf: (words: string) => `去掉“${words}”`,
    all: (count: number) => `查看全部 ${count} 处`,
    fewer: '收起',
  },
  'zh-Hant': {
    column: (count) => (count > 1 ? '這幾欄也是工作內容' : '這一欄也是工作內容'),
    unnamed: (column) => `第 ${column} 欄`,
    result: (count) =>
      count === 0 ? '這樣讀不出月度工作。請選出時間和工作內容兩欄。' : `這樣讀出 ${count} 項月度工作：`,
    differentMonths: '如果不在同一個月，請在內文寫上日期，或選取文字後按「設為工作」。',
  },
  en: {
    title: 'Goals and items that may be missing',
    column: (count) => (count > 1 ? 'These columns hold items too' : 'This column holds items too'),
    unnamed: (column) => `Column ${column}`,
    result: (count) =>
      count === 0
        ? 'This gives no monthly items. Choose a time column and an item column.'
        : `This gives ${count} monthly ${count === 1 ? 'item' : 'items'}:`,
    confirm: (count) => (count === 0 ? 'It has no monthly items' : 'Read it like this'),
    dateOrders: ['Month first (M/D)', 'Day first (D/M)'],
    inMonth: (count, month) => `${count > 1 ? 'These belong' : 'This belongs'} to ${month}`,
    ownMonths: 'Add each to its month',
    otherMonth: 'Another month…',
    pickMonth: 'Choose a month…',
    differentMonths:
      'If their months differ, write the dates in the text, or select the words and choose “Set as item”.',
    goals: 'Set as goal',
    no: 'No',
    keep: 'Keep as it is',
    drop: 'Remove',
    dropOf: (words) => `Remove “${words}”`,
    all: (count) => `Show all ${count}`,
    fewer: 'Show fewer',
  },
})
