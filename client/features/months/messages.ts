import { messages } from '../../i18n/messages.ts'
import { enMonth } from '../../i18n/readings.ts'
import type { Festival } from './festivalDays.ts'

const festivalNames = messages({
  'zh-Hans': {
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
  },
  en: {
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
  },
})

export const monthWords = messages({
  'zh-Hans': {
    yearMonth: (year: number, month: number) => `${year}年${month}月`,
    undated: '未定月份',
    recurring: '常规工作',
    rest: (count: number) => `还有 ${count} 项`,
    moveOf: (task: string) => `把“${task}”改到别的月份`,
    festival: (festival: Festival, day: number, _month: number) =>
      `${festivalNames['zh-Hans'][festival]} ${day}日`,
  },
  'zh-Hant': {
    undated: '月份未定',
    recurring: '例行工作',
    moveOf: (task) => `把「${task}」改到其他月份`,
    festival: (festival, day) => `${festivalNames['zh-Hant'][festival]} ${day}日`,
  },
  en: {
    yearMonth: (year, month) => `${enMonth(month)} ${year}`,
    undated: 'No month yet',
    recurring: 'Recurring items',
    rest: (count: number) => `${count} more`,
    moveOf: (task) => `Move “${task}” to another month`,
    festival: (festival, day, month) => `${festivalNames.en[festival]}, ${day} ${enMonth(month).slice(0, 3)}`,
  },
})
