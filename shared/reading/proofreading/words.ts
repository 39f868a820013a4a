/** What a proofreading finding says, on screen and on the command line. */
import { standardNumber } from '#shared/plan/numbering/numbering.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { Family, ProofFinding, ProofKind } from './finding.ts'

/** The first place's words, and what would replace them. */
type Facts = { text: string; right: string; detail: string }

type Words = {
  families: Record<Family, string>
  kinds: Record<ProofKind, (facts: Facts) => string>
  /** Follows the message of a fault with several places. */
  places: (count: number) => string
}

const hans: Words = {
  families: {
    clutter: '网页内容',
    placeholders: '还没填写',
    figures: '数字、日期和序号',
    wording: '字词和标点',
    outdated: '提法和法规',
    forms: '书写规范',
  },
  kinds: {
    clutter: () => '这是随网页复制来的内容',
    placeholder: ({ text }) => `“${text}”还没填写`,
    total: ({ text, detail }) => `合计写的是 ${text}，各项相加是 ${detail}`,
    'no-such-day': ({ text }) => `没有“${text}”这一天`,
    weekday: ({ right, detail }) => `星期与日期不符：${detail} 年这一天是星期${right.at(-1)}`,
    numbering: ({ text, right }) => `序号不连续：“${text}”应为“${right}”`,
    'wrong-word': ({ text, right }) => `“${text}”应为“${right}”`,
    doubled: ({ text }) => `“${text}”写重了`,
    unpaired: ({ text, right }) => (right ? `${text} 的方向反了` : `${text} 缺少另一半`),
    'split-sentence': () => '句子中间多了换行',
    'repeated-sentence': () => '这句话前面已经写过',
    'past-congress': ({ text, detail }) => `“${text}”之后已召开${detail}，是否需要更新？`,
    'past-five-year-plan': ({ text, detail }) => `“${text}”已经结束，计划期是${detail}时期，是否需要更新？`,
    'repealed-law': ({ text, detail }) => `${text}已废止，是否改为依据${detail}？`,
    'misnamed-law': ({ text, detail }) => `${text}的名称可能有误，是否指${detail}？`,
    'document-number': ({ right }) => `文号的年份用六角括号：${right}`,
    'range-unit': ({ right }) => `范围的前一个数不能省略万、亿或百分号：${right}`,
    'range-dash': () => '表示起止用“—”或“～”',
    'date-form': () => '汉字年份用“〇”，月和日前面不加 0',
    'number-form': ({ detail }) => `序号“${detail}”应写作“${standardNumber(detail)}”`,
    ellipsis: () => '省略号是六个点：……',
    'list-comma': () => '并列的引号或书名号之间通常不用顿号',
    'quote-form': () => '引号应写作“ ”',
    'half-width': () => '中文里用了半角标点',
  },
  places: (count) => `（共 ${count} 处）`,
}

const hant: Words = {
  families: {
    clutter: '網頁內容',
    placeholders: '尚未填寫',
    figures: '數字、日期和序號',
    wording: '字詞和標點',
    outdated: '提法和法規',
    forms: '書寫規範',
  },
  kinds: {
    clutter: () => '這是隨網頁複製來的內容',
    placeholder: ({ text }) => `「${text}」尚未填寫`,
    total: ({ text, detail }) => `合計寫的是 ${text}，各項相加是 ${detail}`,
    'no-such-day': ({ text }) => `沒有「${text}」這一天`,
    weekday: ({ right, detail }) => `星期與日期不符：${detail} 年這一天是星期${right.at(-1)}`,
    numbering: ({ text, right }) => `序號不連續：「${text}」應為「${right}」`,
    'wrong-word': ({ text, right }) => `「${text}」應為「${right}」`,
    doubled: ({ text }) => `「${text}」寫重複了`,
    unpaired: ({ text, right }) => (right ? `${text} 的方向反了` : `${text} 缺少另一半`),
    'split-sentence': () => '句子中間多了換行',
    'repeated-sentence': () => '這句話前面已經寫過',
    'past-congress': ({ text, detail }) => `「${text}」之後已召開${detail}，是否需要更新？`,
    'past-five-year-plan': ({ text, detail }) => `「${text}」已經結束，計畫期是${detail}時期，是否需要更新？`,
    'repealed-law': ({ text, detail }) => `${text}已廢止，是否改為依據${detail}？`,
    'misnamed-law': ({ text, detail }) => `${text}的名稱可能有誤，是否指${detail}？`,
    'document-number': ({ right }) => `文號的年份用六角括號：${right}`,
    'range-unit': ({ right }) => `範圍的前一個數不能省略萬、億或百分號：${right}`,
    'range-dash': () => '表示起訖用「—」或「～」',
    'date-form': () => '漢字年份用「〇」，月和日前面不加 0',
    'number-form': ({ detail }) => `序號「${detail}」應寫作「${standardNumber(detail)}」`,
    ellipsis: () => '刪節號是六個點：……',
    'list-comma': () => '並列的引號或書名號之間通常不用頓號',
    'quote-form': () => '引號應寫作“ ”',
    'half-width': () => '中文裡用了半形標點',
  },
  places: (count) => `（共 ${count} 處）`,
}

const en: Words = {
  families: {
    clutter: 'From a web page',
    placeholders: 'Not filled in',
    figures: 'Figures, dates and numbering',
    wording: 'Words and punctuation',
    outdated: 'Congresses and laws',
    forms: 'Standard forms',
  },
  kinds: {
    clutter: () => 'This was copied along with a web page',
    placeholder: ({ text }) => `“${text}” is not filled in`,
    total: ({ text, detail }) => `The total says ${text}, but ${detail}`,
    'no-such-day': ({ text }) => `There is no such day as “${text}”`,
    weekday: ({ right, detail }) => `The weekday does not fit: in ${detail} it is “${right}”`,
    numbering: ({ text, right }) => `A number is skipped or repeated: “${text}” should be “${right}”`,
    'wrong-word': ({ text, right }) => `“${text}” should be “${right}”`,
    doubled: ({ text }) => `“${text}” is doubled`,
    unpaired: ({ text, right }) => (right ? `${text} faces the wrong way` : `${text} lacks its other half`),
    'split-sentence': () => 'A line break splits a sentence',
    'repeated-sentence': () => 'The plan already has this sentence',
    'past-congress': ({ text, detail }) =>
      `${detail} has been held since “${text}”. Does this need updating?`,
    'past-five-year-plan': ({ text, detail }) =>
      `“${text}” has ended, and the plan falls in ${detail}. Does this need updating?`,
    'repealed-law': ({ text, detail }) => `${text} has been repealed. Should this cite ${detail}?`,
    'misnamed-law': ({ text, detail }) => `${text} may be misnamed. Is ${detail} meant?`,
    'document-number': ({ right }) => `A document number’s year takes these brackets: ${right}`,
    'range-unit': ({ right }) => `Both ends of a range take 万, 亿 or %: ${right}`,
    'range-dash': () => 'A range takes “—” or “～”',
    'date-form': () => 'A Chinese year takes 〇, and a month or day no leading 0',
    'number-form': ({ detail }) => `The number “${detail}” is written “${standardNumber(detail)}”`,
    ellipsis: () => 'A Chinese ellipsis has six dots: ……',
    'list-comma': () => 'Quotations or titles in a row usually take no 、',
    'quote-form': () => 'Quotation marks are written “ ”',
    'half-width': () => 'Half-width punctuation in Chinese text',
  },
  places: (count) => ` (${count} places)`,
}

export const PROOF_WORDS: Record<Plan['lang'], Words> = { 'zh-Hans': hans, 'zh-Hant': hant, en }

export function proofMessage({ kind, places, detail }: ProofFinding, lang: Plan['lang']): string {
  const words = PROOF_WORDS[lang]
  const [{ text, replacement: right = '' }] = places
  return words.kinds[kind]({ text, right, detail }) + (places.length > 1 ? words.places(places.length) : '')
}
