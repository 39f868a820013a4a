import { ENGLISH_MONTHS } from '#shared/plan/blocks/lang.ts'
import { messages } from './messages.ts'

export const joined = (parts: readonly (string | null)[], separator: string): string =>
  parts.filter((part) => part !== null).join(separator)

/** 60000 → 6万, 12500 → 1.25万; smaller or uneven figures stand as they are. */
const tenThousands = (value: number, wan: string): string =>
  value >= 10_000 && value % 100 === 0 ? `${value / 10_000}${wan}` : `${value}`

export const enMonth = (month: number): string => ENGLISH_MONTHS[month - 1] ?? ''
export const plural = (n: number, one: string, many = `${one}s`): string => `${n} ${n === 1 ? one : many}`

/** £, ¥ and HK$ go before their figure. */
export const isSymbol = (unit: string | null): boolean => /\p{Sc}$/u.test(unit ?? '')

const withUnit = (figure: string, unit: string | null, space: string): string => {
  if (!unit) return figure
  if (isSymbol(unit)) return unit + figure.replace(/\.\d$/u, '$&0')
  // An English plan is read on a Chinese screen as well: 6 evenings.
  return `${figure}${unit === '%' ? '' : /^[A-Za-z]/u.test(unit) ? ' ' : space}${unit}`
}

const GROUPED = new Intl.NumberFormat('en')

/** A figure in full, as every screen shows money: 12,500元, £275.50. */
export const exactFigure = (value: number, unit: string | null, space = ''): string =>
  withUnit(GROUPED.format(value), unit, space)

/** Why a reading is doubtful, by its reason, with its possible readings. */
type Doubts = Record<string, (readings: readonly string[]) => string>

const hansDoubts: Doubts = {
  'two-dates': ([other]) => `句中还写了“${other}”。以哪个时间为准？`,
  'two-sums': (readings) => `写了几个金额：${readings.join('、')}。经费一共是多少？`,
  'unclear-sum': ([sum]) => `“${sum}”是这项工作的全部经费吗？`,
  'two-values': (readings) => `同一项写了两次：${readings.join(' 还是 ')}？`,
  glued: ([, other]) =>
    other === undefined ? '数字可能少了一个连接号' : `数字可能少了一个连接号：${other}？`,
  joined: ([, ...others]) => `几个数字可能连在了一起，也可能是 ${others.join('、')}`,
  'lost-dash': ([, other]) => `别处的数字少了连接号，这里也可能是 ${other}`,
  partial: () => '这个数字只读懂了一部分',
  reworded: () => '这句话原先不计入，后来改动较大。要列入任务表吗？',
  descending: (readings) => `范围前大后小，应是 ${readings.join(' 还是 ')}？`,
  'date-order': (readings) => `是 ${readings.join(' 还是 ')}？全文的日期都按此理解`,
  'month-number': ([all, others]) => `开头的数可能只是序号：是${all}月，还是${others}月？`,
}
const hantDoubts: Doubts = {
  'two-dates': ([other]) => `句中還寫了「${other}」。以哪個時間為準？`,
  'two-sums': (readings) => `寫了幾個金額：${readings.join('、')}。經費一共是多少？`,
  'unclear-sum': ([sum]) => `「${sum}」是這項工作的全部經費嗎？`,
  'two-values': (readings) => `同一項寫了兩次：${readings.join(' 還是 ')}？`,
  glued: ([, other]) =>
    other === undefined ? '數字可能少了一個連接號' : `數字可能少了一個連接號：${other}？`,
  joined: ([, ...others]) => `幾個數字可能連在一起了，也可能是 ${others.join('、')}`,
  'lost-dash': ([, other]) => `別處的數字少了連接號，這裡也可能是 ${other}`,
  partial: () => '這個數字只讀懂了一部分',
  reworded: () => '這句話原先不計入，後來改動較大。要列入任務表嗎？',
  descending: (readings) => `範圍前大後小，應是 ${readings.join(' 還是 ')}？`,
  'date-order': (readings) => `是 ${readings.join(' 還是 ')}？全文的日期都依此理解`,
  'month-number': ([all, others]) => `開頭的數可能只是編號：是${all}月，還是${others}月？`,
}
const enDoubts: Doubts = {
  reworded: () => 'This was left out of the table, and has since been reworded. Is it work?',
  'two-dates': ([other]) => `The sentence also says “${other}”. Which date is meant?`,
  'two-sums': (readings) => `Several sums are given: ${readings.join('; ')}. What is the total?`,
  'unclear-sum': ([sum]) => `Is ${sum} the whole budget of this work?`,
  'two-values': (readings) => `One field is given twice: ${readings.join(' or ')}?`,
  glued: ([, other]) =>
    other === undefined ? 'The figure may have lost a dash' : `The figure may have lost a dash: ${other}?`,
  joined: ([, ...others]) => `Several numbers may have run together; it may be ${others.join(' or ')}`,
  'lost-dash': ([, other]) => `Other figures lost their dash; this may be ${other}`,
  partial: () => 'Only a part of this number was understood',
  descending: (readings) => `The range goes down; should it be ${readings.join(' or ')}?`,
  'date-order': (readings) => `Is this ${readings.join(' or ')}? The plan’s other dates will follow`,
  'month-number': ([all, others]) => `The first number may only count a list: months ${all}, or ${others}?`,
}

/** Words that goals and months share: figures, times, and what a reading is. */
export const readingWords = messages({
  'zh-Hans': {
    figure: (value: number, unit: string | null) => withUnit(tenThousands(value, '万'), unit, ''),
    range: (from: string, to: string) => `${from}–${to}`,
    atLeast: (figure: string) => `≥${figure}`,
    atMost: (figure: string) => `≤${figure}`,
    over: (figure: string) => `>${figure}`,
    under: (figure: string) => `<${figure}`,
    about: (figure: string) => `约${figure}`,
    zero: '零',
    all: '全部',
    month: (month: number) => `${month}月`,
    list: (items: readonly string[]) => items.join('、'),
    doubt: '待核对',
    why: (reason: string, items: readonly string[]) => hansDoubts[reason]?.(items) ?? '请与原文核对',
    goTo: (words: string) => `到正文：${words}`,
  },
  'zh-Hant': {
    doubt: '待確認',
    why: (reason, items) => hantDoubts[reason]?.(items) ?? '請與原文核對',
    goTo: (words) => `前往內文：${words}`,
  },
  en: {
    figure: (value, unit) => exactFigure(value, unit, ' '),
    range: (from, to) => `${from}–${to}`,
    atLeast: (figure) => `≥ ${figure}`,
    atMost: (figure) => `≤ ${figure}`,
    over: (figure) => `> ${figure}`,
    under: (figure) => `< ${figure}`,
    about: (figure) => `about ${figure}`,
    zero: 'none at all',
    all: 'all',
    month: (month) => enMonth(month),
    list: (items) => items.join(', '),
    doubt: 'please check',
    why: (reason, items) => enDoubts[reason]?.(items) ?? 'Compare it with the original',
    goTo: (words) => `Go to the text: ${words}`,
  },
})
