import { expect, test } from 'vitest'
import { isAddressee } from '#shared/reading/reader/front/notice.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { testId } from '../../../harness/ids.ts'
import { headingsOf, itemsOf, planGoalsOf, planOf } from '../../../harness/reading.ts'

const SCHEDULE = '云岭中学工会2027年工作计划\n一、活动安排\n'
const MEASURES = '云岭中学工会2027年工作计划\n一、主要措施\n'

test('labelled lines are details of the task above, and the month goes on after them', () => {
  const long = '选派代表参加市总工会在南湖举办的2027年“金秋杯”龙舟友谊赛'
  const text = `${SCHEDULE}九月份\n1.${long}\n日期：9月18日\n地点：南湖\n2.慰问劳模\n十月份\n清点图书\n承办方：图书馆\n参加对象：全体会员`
  expect(itemsOf(text)).toEqual([`9 ${long}`, '9 慰问劳模', '10 清点图书'])
  expect(planOf(text).monthly).toMatchObject([{ time: '9月18日' }, {}, { owner: '图书馆' }])
})

test('a list number before a day is not part of the task', () =>
  expect(itemsOf(`${SCHEDULE}五月份\n1.8日，举办棋赛\n2.20日，清点图书`)).toEqual([
    '5 8日，举办棋赛',
    '5 20日，清点图书',
  ]))

test.each([
  '关心新出生婴儿的家庭，每月走访一次职工。',
  '方便职工浏览书目，每月更新一次书架。',
  '健身房免费使用，每月检修一次器材。',
  '办好线上年会，每月发布一期简报。',
  '由曾老师带队，每月组织一次登山。',
  '欢迎青年来校交流，每月举办一次沙龙。',
])('no word hides the task of %s', (sentence) =>
  expect(planOf(MEASURES + sentence).monthly).toMatchObject([{ recurrence: { every: 'month' } }]),
)

test.each([
  '办好高二家长会。',
  '劳动节放假5天。',
  '举办三八节活动。',
  '认真开展1234读书工程。',
  '三个分会应当按时换届。',
])('%s has no goal', (sentence) => expect(planGoalsOf(MEASURES + sentence)).toEqual([]))

test('one task at two dates is one item', () =>
  expect(itemsOf(`${MEASURES}4月份和下半年10月份组织一次远足。`)).toEqual(['4,10 组织一次远足']))

test('a report’s sentence about what we will do is read', () =>
  expect(itemsOf('云岭中学工会工作总结\n上半年办了两场讲座。9月份我们将按照安排，组织劳模疗养。')).toEqual([
    '9 我们将按照安排，组织劳模疗养',
  ]))

test('numerals without punctuation are headings when each has its own list', () =>
  expect(headingsOf(`${MEASURES}一办好职工书屋\n1、清点图书。\n二关心退休职工\n1、上门走访。`)).toEqual([
    '一、主要措施',
    '一办好职工书屋',
    '二关心退休职工',
  ]))

test('a long first heading does not cost the later ones', () => {
  const long = `${'认真办好职工书屋，'.repeat(9)}服务职工`
  expect(headingsOf(`工会工作计划\n一、${long}。按期开放。\n二、${long}。按期走访。`)).toHaveLength(2)
})

test.each([
  ['关于转发《云岭区教育工会\n困难帮扶办法》的通知', '关于转发《云岭区教育工会困难帮扶办法》的通知'],
  ['云岭中学工会关于\n举办教职工棋赛\n的通知', '云岭中学工会关于举办教职工棋赛的通知'],
  ['云岭中学2027—2028学年\n工会工作计划', '云岭中学2027—2028学年工会工作计划'],
  ['秋季教职工体检事项的通知', '秋季教职工体检事项的通知'],
  ['致全体会员的一封信', '致全体会员的一封信'],
])('%j is a title above its addressee', (lines, title) => {
  const text = `${lines}\n各分工会、各处室：\n请按时报名。`
  expect(planOf(text).title).toBe(title)
  const { blocks } = readSource(text, testId)
  expect(blocks[0]).toMatchObject({ level: 0, text: lines })
  expect(blocks.map((block) => block.kind === 'paragraph' && isAddressee(block.text))).toEqual([
    false,
    true,
    false,
  ])
})
