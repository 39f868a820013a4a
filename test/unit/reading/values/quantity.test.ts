import { expect, test } from 'vitest'
import { parseQuantity } from '#shared/reading/reader/values/quantity.ts'
import { quantitiesIn } from '#shared/reading/reader/goals/quantities.ts'
import { planOf } from '../../../harness/reading.ts'

const show = (words: string): string =>
  Object.values(parseQuantity(words) ?? {})
    .filter(Boolean)
    .join(' ')

test.each([
  ['= 2 次 学期', '每学期2次|2次/学期|每学期开展活动两次'],
  ['>= 2 本 人/年', '每人每年不少于2本|每人每年2本以上'],
  ['= 2 times year', 'twice a year|2 times per year'],
  ['= 20 % increase', '+20%|比上年增长20%|提高两成|up 20%|increase by 20 per cent|20% more'],
  ['= 3 起 decrease', '减少3起'],
  ['>= 150', '150+|≥150|150 or more|at least 150'],
  ['<= 10 true %', '<10%|低于10%|不到10%|under 10%|less than 10%'],
  ['>= 150 true', '>150|超过150|more than 150|over 150'],
  ['<= 10 %', '<=10%|10%以内|控制在10%|no more than 10%'],
  ['<= 3 天', '3天内答复|3天以内'],
  ['>= 95 %', '95%+|95%+ attendance'],
  ['= 55 %', '覆盖率达到55%|百分之五十五|五成五|从40%提高到55%|from 40% to 55%|55% (currently 40%)'],
  ['>= 3 台', '3台冰箱以上|至少添置三台'],
  ['= 30 members', '30 new members|recruit thirty members'],
  ['range 3 5 場', '3—5場|3場至5場'],
  ['= 30000 元', '3万元|筹款三万元'],
  ['= 5000 £', '£5k|raise £5,000'],
  ['= 3 家', '走访附近超市3家'],
  ['= 3 visits', '3 follow-up visits'],
  ['= 10 % decrease', 'reduce waste by 10%'],
  ['about 100 人', '100余人|约100人'],
])('%s is the reading of %s', (expected, values) => {
  for (const value of values.split('|')) expect.soft(show(value), value).toBe(expected)
})

test.each(
  '节水15%|缩短3天|少10人|exceed 80|保底2场|区级先进|3家市级以上先进|50岁以上职工|提高满意度至90%|3 classes for over-sixties|一批|one per class|争创一流|前3名|top 10|2027年|6月底|30 June|各班2人|30人（不含退休）|2 lakh|1/3|至少30人以内|十几人|零星开展|1.5m visits|3小时半|三分之二|十分满意|进一步提高'.split(
    '|',
  ),
)('%s is kept as words', (words) => expect(parseQuantity(words)).toBe(null))

test.each([
  ['发展会员不少于30人，覆盖率达到95%以上', ['不少于30人', '95%以上']],
  ['Recruit at least 25 new volunteers by 30 June', ['at least 25 new volunteers']],
  ['Grow the choir from 30 to 45', ['45']],
])('the quantities in %s', (text, expected) =>
  expect(quantitiesIn(text).map(({ start, end }) => text.slice(start, end))).toEqual(expected),
)

test.each([
  ['每学期2次', [{ value: 2, unit: '次', per: '学期' }]],
  ['+20%', [{ value: 20, unit: '%', change: 'increase' }]],
  ['举办讲座4场，培训职工200人', [{ value: 4 }, { value: 200 }]],
])('the goals of the labelled target %s', (words, goals) =>
  expect(planOf(`工会2027年工作计划\n一、工作目标\n1.办好职工学校（目标：${words}）`).goals).toMatchObject(
    goals,
  ),
)
