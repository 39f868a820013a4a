import type { SolarFestival } from './festivalDays.ts'
import type { LunarFestival } from '#shared/plan/lunar.ts'
import { messages } from '../../i18n/messages.ts'
import { enMonth, joined, plural } from '../../i18n/readings.ts'

type FestivalKey = SolarFestival | LunarFestival
/** What an expected count covers. */
export type PeriodKind = 'year' | 'period' | 'months'

const hansFestivals: Record<FestivalKey, string> = {
  newYear: '元旦',
  women: '三八妇女节',
  labour: '劳动节',
  youth: '青年节',
  children: '儿童节',
  party: '建党节',
  army: '建军节',
  teachers: '教师节',
  national: '国庆节',
  spring: '春节',
  lantern: '元宵节',
  dragonBoat: '端午节',
  midAutumn: '中秋节',
  doubleNinth: '重阳节',
}
const hantFestivals: Record<FestivalKey, string> = {
  newYear: '元旦',
  women: '三八婦女節',
  labour: '勞動節',
  youth: '青年節',
  children: '兒童節',
  party: '建黨節',
  army: '建軍節',
  teachers: '教師節',
  national: '國慶節',
  spring: '春節',
  lantern: '元宵節',
  dragonBoat: '端午節',
  midAutumn: '中秋節',
  doubleNinth: '重陽節',
}
const enFestivals: Record<FestivalKey, string> = {
  newYear: 'New Year’s Day',
  women: 'Women’s Day',
  labour: 'Labour Day',
  youth: 'Youth Day',
  children: 'Children’s Day',
  party: 'Party Day',
  army: 'Army Day',
  teachers: 'Teachers’ Day',
  national: 'National Day',
  spring: 'Spring Festival',
  lantern: 'Lantern Festival',
  dragonBoat: 'Dragon Boat Festival',
  midAutumn: 'Mid-Autumn Festival',
  doubleNinth: 'Double Ninth Festival',
}

function expectedInChinese(often: string, count: number, span: PeriodKind): string {
  const frequency = often.replace(/^每?(?<term>[学學]期)一次$/u, '每$<term>1次')
  if (count === 1 && /[1一]次$/u.test(frequency)) return frequency
  return `${frequency} · ${span === 'year' ? '全年' : '共'}${count}次`
}

export const monthWords = messages({
  'zh-Hans': {
    wholePage: '整页查看、打印和订阅',
    yearMonth: (year: number, month: number) => `${year}年${month}月`,
    thisMonth: '本月',
    outside: '计划期外',
    undivided: '当月内',
    undated: '未定月份',
    recurring: '常规工作',
    pending: '待定',
    /** How often a recurring item is due: in the year, in a shorter period, or in the months it names. */
    expected: expectedInChinese,
    nothing: '还没有安排工作的月份',
    rest: (count: number) => `还有 ${count} 项`,
    add: '添加工作',
    addTo: (month: string) => `在${month}添加工作`,
    move: '改到…',
    moveOf: (task: string) => `把“${task}”改到别的月份`,
    drag: (task: string) => `拖动“${task}”到别的月份`,
    pickMonth: '月份',
    pickPart: '时段',
    noPart: '当月内',
    noMonth: '未定',
    moveTo: (place: string) => `改到${place}`,
    moved: (task: string, place: string) => `“${task}”已改到${place}`,
    festival: (festival: FestivalKey, day: number, _month: number) => `${hansFestivals[festival]} ${day}日`,
    summary: (items: number, undated: number, pending: number) =>
      joined(
        [
          `${items} 项工作`,
          undated > 0 ? `${undated} 项未定月份` : null,
          pending > 0 ? `${pending} 项待定` : null,
        ],
        '，',
      ),
    makeItem: '设为月度工作',
    empty: '还没有月度工作。',
    hint: '写上“三月份：”和每项工作，或在某个月里点“添加工作”。',
  },
  'zh-Hant': {
    wholePage: '整頁檢視、列印和訂閱',
    outside: '計畫期間外',
    undated: '月份未定',
    recurring: '例行工作',
    moveOf: (task) => `把「${task}」改到其他月份`,
    drag: (task) => `拖曳「${task}」到其他月份`,
    festival: (festival, day) => `${hantFestivals[festival]} ${day}日`,
    summary: (items, undated, pending) =>
      joined(
        [
          `${items} 項工作`,
          undated > 0 ? `${undated} 項月份未定` : null,
          pending > 0 ? `${pending} 項待定` : null,
        ],
        '，',
      ),
    hint: '寫上「三月份：」和各項工作，或在某個月裡按「新增工作」。',
  },
  en: {
    wholePage: 'Full page, print and subscribe',
    yearMonth: (year, month) => `${enMonth(month)} ${year}`,
    thisMonth: 'this month',
    outside: 'outside the plan’s period',
    undivided: 'any time',
    undated: 'No month yet',
    recurring: 'Recurring items',
    pending: 'to be decided',
    expected: (often, count, span) =>
      `${often} · ${count === 1 ? 'once' : `${count} times`}${{ year: ' in the year', period: ' in the period', months: '' }[span]}`,
    nothing: 'Months with nothing planned',
    rest: (count: number) => `${count} more`,
    add: 'Add item',
    addTo: (month) => `Add item in ${month}`,
    move: 'Move…',
    moveOf: (task) => `Move “${task}” to another month`,
    drag: (task) => `Drag “${task}” to another month`,
    pickMonth: 'Month',
    pickPart: 'Part of the month',
    noPart: 'any time',
    noMonth: 'no month',
    moveTo: (place) => `Move to ${place}`,
    moved: (task, place) => `“${task}” is now in ${place}`,
    festival: (festival, day, month) => `${enFestivals[festival]}, ${day} ${enMonth(month).slice(0, 3)}`,
    summary: (items, undated, pending) =>
      joined(
        [
          plural(items, 'item'),
          undated > 0 ? `${undated} without a month` : null,
          pending > 0 ? `${pending} to be decided` : null,
        ],
        ', ',
      ),
    makeItem: 'Make it an item',
    empty: 'There is no schedule yet.',
    hint: 'Write “March:” and the work below it, or choose “Add item” in a month.',
  },
})
