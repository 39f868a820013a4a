import ICAL from 'ical.js'
import { expect, test } from 'vitest'
import { writeIcs } from '#shared/documents/export/calendar/ics.ts'
import { YearRequiredError } from '#shared/documents/export/exportPlan.ts'
import { isoDate, monthIndex, nextDay, weekdayOf } from '#shared/plan/calendar/days.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { exportDoc, importDoc } from '../../harness/exporting.ts'

const eventsOf = (text: string) =>
  ICAL.Component.fromString(text)
    .getAllSubcomponents('vevent')
    .map((event) => new ICAL.Event(event))

/** Each occurrence as its day, or as "first/last". */
async function dates(source: string, year?: number): Promise<string> {
  const { bytes } = await exportDoc(importDoc(source), 'ics', { year })
  const found: string[] = []
  for (const event of eventsOf(Buffer.from(bytes).toString())) {
    const iterator = event.iterator()
    for (let first = iterator.next(); first; first = iterator.next()) {
      const last = first.clone()
      last.adjust(event.duration.toSeconds() / 86_400 - 1, 0, 0, 0)
      found.push([...new Set([first.toString(), last.toString()])].join('/'))
    }
  }
  return found.join(' ')
}

test.each([
  ['9月10日', '2027-09-10'],
  ['2027.4.9', '2027-04-09'],
  ['3月30日—4月2日', '2027-03-30/2027-04-02'],
])('the day %s in a table’s time column is the event’s day', async (time, days) => {
  expect(await dates(`| 时间 | 工作内容 |\n|---|---|\n| ${time} | 举办棋赛 |`, 2027)).toBe(days)
})

test.each([
  ['二月份：\n走访', '02-01/02-28'],
  ['三月份：\n3月中旬春游', '03-11/03-20'],
  ['七、八月份：\n休养', '07-01/08-31'],
  ['九月份：\n9月10日召开座谈会', '09-10'],
  ['四月份：\n运动会（4月20日—25日）', '04-20/04-25'],
  ['七月份：\n7月10日-8月20日开办托管班', '07-10/08-20'],
  ['二月份：\n每周三、五下午开展合唱', '02-04 02-06 02-11 02-13 02-18 02-20 02-25 02-27'],
  ['三月份：\n双周五下午4:20-5:00开展球类活动', '03-06 03-20'],
  ['五、六月份：\n每月第二个周六组织徒步', '05-09 06-13'],
  ['五、六月份：\n每月最后一个星期五放映电影', '05-29 06-26'],
  ['五、六月份：\n每月15日公开账目', '05-15 06-15'],
  ['五、六月份：\n每月5日、20日公开账目', '05-05 05-20 06-05 06-20'],
  ['一、二月份：\n每月30日公开账目', '01-30 02-28'],
  ['每半年末召开一次例会。', '06-30 12-31'],
  ['每季度末召开一次例会。', '03-31 06-30 09-30 12-31'],
])('%j falls on %s', async (schedule, expected) => {
  expect((await dates(`2026年工作计划\n一、月程安排\n${schedule}`)).replaceAll('2026-', '')).toBe(expected)
})

test('a school year spans New Year, and a plan without a year needs one', async () => {
  const schedule = '工作计划\n一、月程安排\n九月份：\n迎新\n一月份：\n总结'
  const expected = '2025-09-01/2025-09-30 2026-01-01/2026-01-31'
  expect(await dates(`2025—2026学年度第一学期${schedule}`)).toBe(expected)
  await expect(dates(`20xx年${schedule}`)).rejects.toThrow(YearRequiredError)
  expect(await dates(`20xx年${schedule}`, 2025)).toBe(expected)
})

test('a goal falls on its deadline; undated goals and assumed days are reported', async () => {
  const source = '2026年工作计划\n一、工作目标\n1、6月底前新建小组6个。\n2、发展会员20名。'
  expect(await dates(source)).toBe('2026-06-30')
  const { losses } = await exportDoc(importDoc(`${source}\n二、主要措施\n每月召开一次例会。`), 'ics')
  expect(losses).toEqual(['prose', 'exact-days', 'undated'])
})

test('UIDs are unique and survive rewording, and line breaks stay text', () => {
  const { plan } = renderPlan(importDoc(SCHOOL_YEAR))
  const range = { from: monthIndex(2026, 1), to: monthIndex(2026, 12) }
  const task = `a,b;c\\d\nEND:VEVENT\nBEGIN:VEVENT\n${'长𠮷'.repeat(40)}`
  const reworded = {
    ...plan,
    title: task,
    monthly: plan.monthly.map((item) => ({ ...item, task, title: task })),
  }
  const uids = eventsOf(writeIcs(plan, range, 'plan', new Date(0)).text).map(({ uid }) => uid)
  const { text } = writeIcs(reworded, range, 'plan', new Date())
  expect(eventsOf(text).map(({ uid }) => uid)).toEqual([...new Set(uids)])
  expect(eventsOf(text)[0]?.summary).toBe(task)
  expect(text.split('\r\n').filter((line) => Buffer.byteLength(line) > 75)).toEqual([])
})

test('day arithmetic agrees with Date across leap and century years', () => {
  let day = { month: monthIndex(2096, 1), day: 1 }
  for (let count = 1; count < 1600; count++, day = nextDay(day)) {
    const date = new Date(Date.UTC(2096, 0, count))
    expect([isoDate(day), (weekdayOf(day) + 1) % 7]).toEqual([
      date.toISOString().slice(0, 10),
      date.getUTCDay(),
    ])
  }
})

test('an event says that its budget is in doubt', async () => {
  const { bytes } = await exportDoc(importDoc('2027年工作计划\n各分会3月组织春游，报名费50元。'), 'ics')
  expect(eventsOf(Buffer.from(bytes).toString())[0]?.description).toContain('经费：50元\n备注：待核对')
})

test.each(['today', 'in release 0.5'])(
  'an item read %s has its tail in the description, under the same UID',
  (when) => {
    const task = 'Quiz night (Date: 12 October, 7pm; Owner: Tom; Budget: £300)'
    const { plan } = renderPlan(importDoc(`Branch plan 2027\nCalendar\nOctober:\n1. ${task}`))
    const monthly = plan.monthly.map((item) =>
      when === 'today' ? item : { ...item, title: undefined, words: undefined, time: '12 October' },
    )
    const range = { from: monthIndex(2027, 1), to: monthIndex(2027, 12) }
    const [event] = eventsOf(writeIcs({ ...plan, monthly }, range, 'plan', new Date(0)).text)
    expect(event?.summary).toBe('Quiz night')
    for (const words of ['12 October, 7pm', 'Owner: Tom', '£300'])
      expect(event?.description.split(words), words).toHaveLength(2)
    expect(event?.uid).toBe(`plan.${monthly[0]?.block}.item0@gongni`)
  },
)
