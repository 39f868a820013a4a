import type { Plan } from '#shared/plan/plan.ts'
import type { Gap } from './gaps/gap.ts'
import type { Question } from './questions.ts'

type Words = Record<Exclude<Question['kind'], 'column' | 'lines' | 'figures'>, string> & {
  column: (names: readonly string[]) => string
  table: string
  dayFirst: string
  lines: (count: number) => string
  undatedLines: (count: number) => string
  figures: (count: number) => string
}

const WORDS: Record<Plan['lang'], Words> = {
  'zh-Hans': {
    column: (names) =>
      `表格里${names.map((name) => `“${name}”`).join('、') || '这一'}列没有算进月度工作。也是工作内容吗？`,
    table: '这张表格的各列是这样理解的。对吗？',
    dayFirst: '表格里的这些日期，是月在前还是日在前？',
    lines: (count) => `这里有 ${count} 处像是工作，但没有算进月度工作。要算进去吗？`,
    undatedLines: (count) => `这里有 ${count} 处像是工作，但看不出在哪个月。`,
    figures: (count) => `这里有 ${count} 处写了数字，但没有算作目标。是目标吗？`,
    unread:
      '这些金额没有算进经费。是经费的，请填进那项工作的“经费”，写成“1800元”。每项工作各占一行，并写明时间。',
    doubt: '这个数字是多少？',
    months: '这项工作在哪几个月？',
    amount: '金额对吗？',
    undated: '这项工作在哪个月？',
    prose: '这是在正文里找到的，会算进目标和月度工作。对吗？',
    cell: '这是在表格里找到的，会算进目标和月度工作。对吗？',
    tasks: '这一段里找到几项工作，都会算进月度工作。对吗？',
    year: '这里的年份没写清楚。是哪一年？',
  },
  'zh-Hant': {
    column: (names) =>
      `表格裡${names.map((name) => `「${name}」`).join('、') || '這一'}欄沒有算進月度工作。也是工作內容嗎？`,
    table: '這張表格的各欄是這樣理解的。對嗎？',
    dayFirst: '表格裡的這些日期，是月在前還是日在前？',
    lines: (count) => `這裡有 ${count} 處像是工作，但沒有算進月度工作。要算進去嗎？`,
    undatedLines: (count) => `這裡有 ${count} 處像是工作，但看不出在哪個月。`,
    figures: (count) => `這裡有 ${count} 處寫了數字，但沒有算作目標。是目標嗎？`,
    unread:
      '這些金額沒有算進經費。若是經費，請填入該項工作的「經費」，寫成「1800元」。每項工作各占一列，並寫明時間。',
    doubt: '這個數字是多少？',
    months: '這項工作在哪幾個月？',
    amount: '金額對嗎？',
    undated: '這項工作在哪個月？',
    prose: '這是在正文裡找到的，會算進目標與月度工作。對嗎？',
    cell: '這是在表格裡找到的，會算進目標和月度工作。對嗎？',
    tasks: '這一段裡找到幾項工作，都會算進月度工作。對嗎？',
    year: '這裡的年份沒有寫清楚。是哪一年？',
  },
  en: {
    column: (names) =>
      `This table’s ${names.map((name) => `“${name}”`).join(', ') || 'text'} column gave no monthly items. Does it hold some?`,
    table: 'This is what the table’s columns were taken for. Is that right?',
    dayFirst: 'In these dates, does the month or the day come first?',
    lines: (count) =>
      count === 1
        ? 'This looks like work, but is not a monthly item. Should it be?'
        : `${count} places here look like work, but are not monthly items. Should they be?`,
    undatedLines: (count) =>
      count === 1
        ? 'This looks like work, but has no month.'
        : `${count} places here look like work, but have no month.`,
    figures: (count) =>
      count === 1
        ? 'This has a figure, but is not a goal. Should it be?'
        : `${count} places here have a figure, but are not goals. Should they be?`,
    unread:
      'These amounts are missing from the budget. To count one, put it in the budget of one dated item, written as “1800.50”.',
    doubt: 'What is this figure?',
    months: 'In which months is this?',
    amount: 'Is the sum right?',
    undated: 'In which month is this?',
    prose: 'This was found in the text and counts among goals and items. Is that right?',
    cell: 'This was found in a table and counts among goals and items. Is that right?',
    tasks: 'Several items were found here, and all count among the monthly items. Is that right?',
    year: 'This year is left blank. Which one is it?',
  },
}

export function gapText(gap: Gap, lang: Plan['lang']): string {
  const words = WORDS[lang]
  if (gap.kind === 'column') return gap.roles.length > 0 ? words.column(gap.names) : words.table
  if (gap.passages.some(({ date }) => date !== undefined)) return words.dayFirst
  if (gap.kind === 'unread') return words.unread
  const isUndated = gap.kind === 'lines' && gap.passages.every(({ months }) => months.length === 0)
  return words[isUndated ? 'undatedLines' : gap.kind](gap.passages.length)
}

/** A question as one sentence. */
export const questionText = (question: Question, lang: Plan['lang']): string =>
  'passages' in question ? gapText(question, lang) : WORDS[lang][question.kind]
