import { expect, test } from 'vitest'
import { check } from '#shared/plan/check/check.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import { UNRECORDED } from '#shared/upgrade/readings.ts'
import { readAs } from '#shared/upgrade/year/readAs.ts'
import { baselineOf, progressOf, reported, versionOf, workKeys } from '../../harness/progress.ts'
import { missingBaseline } from '../../harness/upgrade/years.ts'

const planOf = (line: string): string => `2026年工会工作计划\n一、主要措施\n${line}`

const daysOf = ({ items }: Baseline): string[] =>
  items
    .flatMap(({ occurrences }) => occurrences.filter(({ removed }) => !removed))
    .map(({ span }) => [...new Set([span?.first.slice(5), span?.last.slice(5)])].join('/'))

function isFlagged(line: string): boolean {
  let count = 0
  const { front, blocks } = readSource(planOf(line), () => BlockId.parse(`b${count++}`))
  return check(readPlan(front, blocks), front, blocks).some(({ kind }) => kind === 'days-unread')
}

test.each([
  ['每月5日、20日公开账目。', 24, '01-05 01-20 02-05'],
  ['每月5、15、25号检查食堂。', 36, '01-05 01-15 01-25'],
  ['每月五日和二十日，检查食堂卫生。', 24, '01-05 01-20'],
  ['每月5日，20日检查食堂卫生。', 24, '01-05 01-20'],
  ['每月15日及月底公开账目。', 24, '01-15 01-31 02-15 02-28'],
  ['每月检查食堂两次（5日、20日）。', 24, '01-05 01-20'],
  ['时间\t内容\t负责人\n每月5日、20日\t检查食堂\t王芳', 24, '01-05 01-20'],
  ['每月第一、第三个周五放映电影。', 24, '01-02 01-16 02-06 02-20'],
  ['每月第一、三个周五，放映电影。', 24, '01-02 01-16'],
  ['每月第2和第4個星期三開放諮詢。', 24, '01-14 01-28'],
  ['每月第二、四周的周三开放咨询。', 24, '01-14 01-28'],
  ['每月第一个周一和最后一个周五召开例会。', 24, '01-05 01-30'],
  ['每月倒数第二个周五召开例会。', 12, '01-23 02-20'],
  ['每月30日公开账目。', 12, '01-30 02-28 03-30'],
  ['每月25日至30日收缴会费。', 12, '01-25/01-30 02-25/02-28'],
  ['每月最后一个工作日公开账目。', 12, '01-30 02-27 03-31 04-30 05-29'],
  ['每月第三个工作日公开账目。', 12, '01-05 02-04'],
  ['每月最后一天盘点物资。', 12, '01-31 02-28'],
  ['每月最后一周开展大扫除。', 12, '01-25/01-31 02-22/02-28'],
  ['每月下旬召开一次例会。', 12, '01-21/01-31'],
  ['每半年末公开经费收支。', 2, '06-30 12-31'],
  ['每季度最后一个周五召开例会。', 4, '03-27 06-26'],
  ['每季度第二个月10日召开例会。', 4, '02-10 05-10'],
  ['每月组织一日游活动。', 12, '01-01/01-31'],
  ['Hold a surgery on the first and third Friday of each month.', 24, '01-02 01-16'],
  ['Publish the accounts monthly on the 5th and 20th.', 24, '01-05 01-20'],
])('%j is due %i times, from %s', (line, count, first) => {
  const baseline = baselineOf(planOf(line))
  const days = daysOf(baseline)
  expect(days.slice(0, first.split(' ').length).join(' ')).toBe(first)
  expect([days.length, new Set(workKeys(baseline, '')).size]).toEqual([count, count])
  expect(baseline.items[0]?.expected).toBe(count)
  expect(isFlagged(line)).toBe(false)
})

test.each([
  '每月农历十五走访退休职工。',
  '每月逢五逢十开放活动室。',
  '每月32日公开账目。',
  '每月25日至5日收缴会费。',
  '每月最后三天盘点物资。',
  '每月检查食堂两次。',
  '每学期末召开座谈会。',
  '每周最后一个工作日打扫卫生。',
])('the check says that it cannot place %j', (line) => expect(isFlagged(line)).toBe(true))

test.each([
  ['每半年末公开经费收支。', '01-01/06-30', 1, '2026-12-31'],
  ['每月5日、20日公开账目。', '01-05', 2, '2026-03-05'],
])('%j keeps its days in a released reading, and its reports in the current one', (line, was, index, day) => {
  const version = versionOf(planOf(line))
  // No release froze a count.
  for (const { recurrence } of version.frozen.plan.monthly) delete recurrence?.times
  const released = readAs(UNRECORDED, [version])
  expect(daysOf(released)[0]).toBe(was)
  const report = reported({ work: workKeys(released, '')[index], status: 'done' })
  const { work } = progressOf(missingBaseline(version), [report])
  expect(work.filter(({ status }) => status === 'done')).toMatchObject([
    { origin: 'scheduled', span: { first: day } },
  ])
})
