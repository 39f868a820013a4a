import type { FindingKind } from './check.ts'
import type { Plan } from '../plan.ts'

const plural = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`

type GroupTitles = Record<FindingKind, (count: number) => string>

const hans: GroupTitles = {
  'no-title': () => '计划没有标题',
  'no-period': () => '看不出计划的起止时间，请在标题里写明，如“2027年”或“2027年9月至2028年7月”',
  'no-months': () =>
    '看不出这个学年或学期的起止月份，排不准工作的日期。可在标题里补上，如“2027年9月至2028年1月”',
  'year-in-text': () => '看不出这是哪一年的计划，正文里却写有年份。是这一年吗？请在标题里写明',
  'masked-year': (count) => `${count} 处年份没写清楚，请改成实际年份`,
  'stale-year': (count) => `${count} 处年份早于计划的时间，请核对是否需要更新`,
  'carried-over': (count) => `${count} 处沿用了上年度的届次、日期或总结`,
  doubt: (count) => `${count} 处数字可能有误，请核对`,
  contradiction: (count) => `${count} 处句子里写的和任务表不一致`,
  'fix-unsaid': (count) => `${count} 处更正正文里没有写，印出的计划会和数据不一致`,
  'fix-lapsed': (count) => `${count} 处原来的更正已不适用：所更正的文字已经改了`,
  'month-outside': (count) => `${count} 项的月份不在计划的时间范围内`,
  'festival-month': (count) => `${count} 项的月份与节日不符`,
  'month-differs': (count) => `${count} 项放在一个月，写的却是另一个月`,
  'figure-differs': (count) => `${count} 处数字与前面同一目标的不一致`,
  'to-confirm': (count) => `${count} 处请对照填报确认`,
  'reported-later': () => '起草之后新填或改过的填报',
  unreported: () => '有工作还没有填报',
  'goal-no-deadline': (count) => `${count} 处目标没有写期限`,
  'goal-no-owner': (count) => `${count} 处目标没有写负责人`,
  'days-unread': (count) => `${count} 项常规工作看不出在哪几天，年历可能不准。可写成“每月5日、20日”`,
  pending: (count) => `${count} 项还是“待定”`,
  twin: (count) => `${count} 项重复：两人同时移动了它`,
  'number-differs': (count) => `${count} 处编号与所在位置不一致`,
}
const hant: GroupTitles = {
  'no-title': () => '計畫沒有標題',
  'no-period': () => '看不出計畫的起訖時間，請在標題裡註明，如「2027年」或「2027年9月至2028年7月」',
  'no-months': () =>
    '看不出這個學年或學期的起訖月份，排不準工作的日期。可在標題裡補上，如「2027年9月至2028年1月」',
  'year-in-text': () => '看不出這是哪一年的計畫，內文卻寫有年份。是這一年嗎？請在標題裡註明',
  'masked-year': (count) => `${count} 處年份沒有寫清楚，請改成實際年份`,
  'stale-year': (count) => `${count} 處年份早於計畫的期間，請核對是否需要更新`,
  'carried-over': (count) => `${count} 處沿用了上年度的屆次、日期或總結`,
  doubt: (count) => `${count} 處數字可能有誤，請核對`,
  contradiction: (count) => `${count} 處句子裡寫的和任務表不一致`,
  'fix-unsaid': (count) => `${count} 處更正內文裡沒有寫，印出的計畫會和資料不一致`,
  'fix-lapsed': (count) => `${count} 處原來的更正已不適用：所更正的文字已經改了`,
  'month-outside': (count) => `${count} 項的月份不在計畫的期間內`,
  'festival-month': (count) => `${count} 項的月份與節日不符`,
  'month-differs': (count) => `${count} 項放在某月，寫的卻是另一個月`,
  'figure-differs': (count) => `${count} 處數字與前面同一目標不一致`,
  'to-confirm': (count) => `${count} 處請對照填報確認`,
  'reported-later': () => '起草之後新填或改過的填報',
  unreported: () => '有工作還沒有填報',
  'goal-no-deadline': (count) => `${count} 處目標未寫期限`,
  'goal-no-owner': (count) => `${count} 處目標未寫負責人`,
  'days-unread': (count) => `${count} 項常規工作看不出在哪幾天，年曆可能不準。可寫成「每月5日、20日」`,
  pending: (count) => `${count} 項仍為「待定」`,
  twin: (count) => `${count} 項重複：兩人同時移動了它`,
  'number-differs': (count) => `${count} 處編號與所在位置不一致`,
}
const en: GroupTitles = {
  'no-title': () => 'The plan has no title',
  'no-period': () => 'Nothing says when the plan begins and ends. Give its year or its months in the title',
  'no-months': () =>
    'Nothing says in which months this school year or term runs. Add them to the title, to date its work',
  'year-in-text': () =>
    'The plan has no year, but its text names one. Is it that year’s plan? Say so in the title',
  'masked-year': (count) =>
    count === 1 ? '1 year is missing; please fill it in' : `${count} years are missing; please fill them in`,
  'stale-year': (count) => `${plural(count, 'year')} may be out of date`,
  'carried-over': (count) => `${plural(count, 'place')} kept last year’s number, date or review`,
  doubt: (count) => `${plural(count, 'figure')} may be wrong; please check`,
  contradiction: (count) => `${plural(count, 'value')} that the sentence and the table give differently`,
  'fix-unsaid': (count) =>
    `${plural(count, 'correction')} that the text does not say, so the paper and the data differ`,
  'fix-lapsed': (count) =>
    `${plural(count, 'correction')} no longer used: the words that were corrected have changed`,
  'month-outside': (count) => `${plural(count, 'item')} in a month outside the plan’s period`,
  'festival-month': (count) => `${plural(count, 'item')} in a month that does not fit the festival`,
  'month-differs': (count) => `${plural(count, 'item')} under one month, worded for another`,
  'figure-differs': (count) => `${plural(count, 'figure')} unlike an earlier one for the same goal`,
  'to-confirm': (count) => `${plural(count, 'place')} to confirm against the reports`,
  'reported-later': () => 'Reports made or changed since the draft',
  unreported: () => 'Work without a report',
  'goal-no-deadline': (count) => `${plural(count, 'goal paragraph')} without a deadline`,
  'goal-no-owner': (count) => `${plural(count, 'goal paragraph')} without an owner`,
  'days-unread': (count) =>
    `${plural(count, 'recurring item')} with days that the calendar cannot place. Try “monthly on the 5th and 20th”`,
  pending: (count) => `${plural(count, 'item')} still to be decided`,
  twin: (count) => `${plural(count, 'item')} twice: two people moved it at once`,
  'number-differs': (count) => `${plural(count, 'number')} not fitting the place`,
}

/** The check panel. */
/** What a group of findings of one kind is called, on screen and on the command line. */
export const FINDING_TITLES: Record<Plan['lang'], GroupTitles> = { 'zh-Hans': hans, 'zh-Hant': hant, en }
