import { expect, test } from 'vitest'
import { writeIcs } from '#shared/documents/export/calendar/ics.ts'
import { monthIndex } from '#shared/plan/calendar/days.ts'
import { repeatsOf } from '#shared/plan/calendar/repeats.ts'
import { frequenciesIn, frequencyIn } from '#shared/reading/reader/phrases/recurrence.ts'
import { parseFrequency } from '#shared/reading/reader/values/frequency.ts'
import { planOf } from '../../../harness/reading.ts'

const YEAR = { from: monthIndex(2027, 1), to: monthIndex(2027, 12) }
const planWith = (frequency: string, time = '全年') =>
  planOf(`云岭中学工会2027年工作计划\n一、月程安排\n三月：\n1、召开例会（时间：${time}；频次：${frequency}）`)

test.each([
  ['每月三次', 36],
  ['2次/月', 24],
  ['每月5日、20日', 24],
  ['每月（1、2月除外）', 10],
  ['除7-8月外每月两次', 20],
  ['每季度', 4],
  ['每學期2次', 4],
  ['一年三次', 3],
  ['每周五', 53],
  ['每周一、三', 104],
  ['每周两次', 104],
  ['monthly except August', 11],
  ['twice a year', 2],
  ['twice a month', 24],
  ['first Tuesday of the month', 12],
  ['first and third Tuesday of each month', 24],
  ['Tuesdays and Thursdays', 104],
])('%s is due %i times in a year', (words, count) => {
  for (const time of ['全年', '1月至12月'])
    expect(
      planWith(words, time).monthly.map((item) => [item.expected, repeatsOf(item, YEAR).length]),
    ).toEqual([[count, count]])
})

test.each(['termly', 'weekly in term time', '每周（寒暑假除外）', '每月1-2次'])(
  '%s gives no count',
  (words) => {
    expect(planWith(words).monthly).toMatchObject([{ recurrence: { times: null }, expected: null }])
  },
)

test.each(['每三周', '不定期', '每月或每季度', '每月5日、20日三次', 'monthly if needed'])(
  '%s is kept as words',
  (words) => {
    expect(parseFrequency(words)).toBeNull()
  },
)

test.each(['in a week', 'by the end of the month'])('the time "%s" does not repeat', (words) => {
  const { monthly } = planOf(`Work plan 2027\nSchedule\n- Send the survey (When: ${words})`)
  expect(monthly).toMatchObject([{ recurrence: null, words: { due: words } }])
})

test('the calendar has every repeat, and none in a month that is left out', () => {
  const { text } = writeIcs(planWith('每月两次（8月除外）'), YEAR, 'plan', new Date(0))
  expect(text.match(/BEGIN:VEVENT/gu)).toHaveLength(22)
  expect(text).not.toMatch(/RRULE|DTSTART.*202708/u)
})

test('a sentence gives its count and its exception', () => {
  expect(frequencyIn('每月召开三次例会（8月除外）')).toMatchObject({ times: 3, except: [8] })
  expect(frequenciesIn('Meet twice a month, except August.')).toMatchObject([{ start: 5, end: 33 }])
})

test('work on a monthly thing is not monthly', () => {
  expect(frequencyIn('Redesign the monthly newsletter')).toBeNull()
  expect(frequencyIn('Publish the monthly newsletter')?.every).toBe('month')
})
